package leaderlab

import (
	"fmt"
	"slices"
	"sort"
	"strings"
	"time"
)

const (
	// Shorter overlaps are ignored. During a handover two copies print almost together, and their pipes can be read in either order.
	minOverlap = 50 * time.Millisecond
	// The time that a copy gets after SIGCONT to notice that its lease has expired.
	wakeGrace = 300 * time.Millisecond
)

type eventKind int

const (
	printed eventKind = iota
	frozen
	woken
	exited
	halfOpened
)

type event struct {
	kind eventKind
	line string
	at   time.Time
}

type copyHistory struct {
	name    string
	events  []event
	dropped int
}

// history is everything that a test has done so far.
type history struct {
	now       time.Time
	copies    []copyHistory
	cutLinks  []string
	usedLinks map[string]bool
}

// span is an interval in which a copy worked.
type span struct {
	copy      string
	from, to  time.Time
	claimedAt time.Time // When the copy said that it works, which can be before a freeze.
}

// judgeRules are the settings of a lab that affect its verdict.
type judgeRules struct {
	hasBackend         bool
	ttl                time.Duration
	allowFreezeOverlap bool
}

// accepts reports whether a span of work ended within the TTL after its copy lost the lock without notice. An overlap
// from that time on can only be prevented by fencing.
func (rules judgeRules) accepts(run history, work span, overlapFrom time.Time) bool {
	for _, c := range run.copies {
		for _, e := range c.events {
			lostLock := (e.kind == halfOpened && rules.hasBackend) || (e.kind == woken && rules.allowFreezeOverlap)
			isOldTerm := !work.claimedAt.After(e.at) && !overlapFrom.Before(e.at)
			if c.name == work.copy && lostLock && isOldTerm && work.to.Before(run.now) && work.to.Sub(e.at) <= rules.ttl {
				return true
			}
		}
	}
	return false
}

// judge returns what the test exercised, and every reason why it does not pass.
func (rules judgeRules) judge(run history, begins, ends string) (summary string, problems []string) {
	var spans []span
	contenders, accepted := 0, 0
	for _, c := range run.copies {
		if c.dropped > 0 {
			return "", []string{fmt.Sprintf("inconclusive: %s printed so much that its first lines were dropped. Make it log less.", c.name)}
		}
		copySpans, running := findWorkSpans(c, begins, ends, run.now)
		if running || len(copySpans) > 0 || run.usedLinks[c.name] {
			contenders++
		}
		spans = append(spans, copySpans...)
	}
	sort.SliceStable(spans, func(i, j int) bool { return spans[i].from.Before(spans[j].from) })
	handovers := 0
	for i, first := range spans {
		if i > 0 && spans[i-1].copy != first.copy {
			handovers++
		}
		for _, second := range spans[i+1:] {
			if second.from.After(first.to) {
				break
			}
			if overlap := min(first.to.Sub(second.from), second.to.Sub(second.from)); overlap >= minOverlap {
				if rules.accepts(run, first, second.from) || rules.accepts(run, second, second.from) {
					accepted++
					continue
				}
				names := []string{first.copy, second.copy}
				sort.Strings(names)
				problems = append(problems, fmt.Sprintf("%s worked at once, for %.2f s", strings.Join(names, " and "), overlap.Seconds()))
			}
		}
	}
	if len(problems) > 0 {
		return "", problems
	}
	if len(spans) == 0 {
		problems = append(problems, fmt.Sprintf("inconclusive: no copy has ever worked: none printed %q. Pass the markers that the program prints.", begins))
	}
	if contenders < 2 {
		problems = append(problems, "inconclusive: fewer than two copies took part. Run another one, and check that it stays up.")
	}
	server, address := "etcd", "ETCD_ENDPOINTS"
	if rules.hasBackend {
		server, address = "the backend", "LAB_BACKEND or {backend}"
	}
	for _, name := range run.cutLinks {
		if !run.usedLinks[name] {
			problems = append(problems, fmt.Sprintf("inconclusive: %s never used its link to %s, so cutting it had no effect. It must connect to %s.", name, server, address))
		}
	}
	for _, c := range run.copies {
		hasWorked := slices.ContainsFunc(spans, func(s span) bool { return s.copy == c.name })
		if rules.hasBackend && hasWorked && !run.usedLinks[c.name] && !slices.Contains(run.cutLinks, c.name) {
			problems = append(problems, fmt.Sprintf("inconclusive: %s worked without ever using its link to %s. It must connect to %s.", c.name, server, address))
		}
	}
	summary = fmt.Sprintf("copies: %d, partitions: %d, handovers: %d", contenders, len(run.cutLinks), handovers)
	if accepted > 0 {
		summary += fmt.Sprintf(", accepted overlaps: %d", accepted)
	}
	return summary, problems
}

// findWorkSpans returns the intervals in which a copy worked, and whether it is still running.
func findWorkSpans(c copyHistory, begins, ends string, now time.Time) (spans []span, running bool) {
	var since, awakeAt time.Time
	working, isFrozen := false, false
	closeSpan := func(to time.Time) {
		from := since
		if awakeAt.After(from) {
			from = awakeAt
		}
		if working && !isFrozen && !to.Before(from) {
			spans = append(spans, span{c.name, from, to, since})
		}
	}
	for _, e := range c.events {
		switch {
		case e.kind == exited:
			closeSpan(e.at)
			return spans, false
		case e.kind == frozen:
			closeSpan(e.at)
			isFrozen = true
		case e.kind == woken:
			if isFrozen {
				isFrozen, awakeAt = false, e.at.Add(wakeGrace)
			}
		case e.kind != printed:
		case ends != "" && strings.Contains(e.line, ends):
			closeSpan(e.at)
			working = false
		case !working && strings.Contains(e.line, begins):
			working, since = true, e.at
		}
	}
	closeSpan(now)
	return spans, true
}
