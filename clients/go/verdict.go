package leaderlab

import (
	"fmt"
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
	copy     string
	from, to time.Time
}

// judge returns what the test exercised, and every reason why it does not pass.
func judge(run history, begins, ends string) (summary string, problems []string) {
	var spans []span
	contenders := 0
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
	for _, name := range run.cutLinks {
		if !run.usedLinks[name] {
			problems = append(problems, fmt.Sprintf("inconclusive: %s never used its link to etcd, so cutting it had no effect. It must connect to ETCD_ENDPOINTS.", name))
		}
	}
	return fmt.Sprintf("copies: %d, partitions: %d, handovers: %d", contenders, len(run.cutLinks), handovers), problems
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
			spans = append(spans, span{c.name, from, to})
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
