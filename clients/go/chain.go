package leaderlab

// Block is a block of the lab's chain.
type Block struct {
	Height int
	Hash   string
}

// Output is a further payment in the transaction of Fund.
type Output struct {
	To       string `json:"to"`
	Satoshis int64  `json:"satoshis"`
}

// Mine mines blocks, and returns the last. The transactions with the txids in exclude stay unconfirmed.
func (lab *LightningLab) Mine(blocks int, exclude ...string) Block {
	body := map[string]any{"blocks": blocks}
	if len(exclude) > 0 {
		body["exclude"] = exclude
	}
	return request[Block](lab, "chain/mine", body)
}

// MineTo is like Mine, and pays the rewards to an address.
func (lab *LightningLab) MineTo(blocks int, address string) Block {
	return request[Block](lab, "chain/mine", map[string]any{"blocks": blocks, "address": address})
}

// Fund sends coins to a node ("lnd" is yours) or an address, mines a block if confirmed is true, and returns the txid.
// The same transaction also pays outputs.
func (lab *LightningLab) Fund(to string, satoshis int64, confirmed bool, outputs ...Output) string {
	body := map[string]any{"to": to, "satoshis": satoshis, "confirmed": confirmed}
	if len(outputs) > 0 {
		body["outputs"] = outputs
	}
	return request[struct{ Txid string }](lab, "chain/fund", body).Txid
}

// ReplaceTransaction replaces an unconfirmed deposit, and returns the new txid.
// With "bump" it pays the same outputs with a higher fee, and with "redirect" it pays the sender instead.
func (lab *LightningLab) ReplaceTransaction(txid, how string) string {
	return request[struct{ Txid string }](lab, "chain/replace", map[string]any{"txid": txid, "how": how}).Txid
}

// Reorg replaces the last depth blocks by depth+1 others, and returns the new tip.
// Their transactions confirm again ("reconfirm"), return to the mempool ("unconfirm"), or are double-spent ("drop").
func (lab *LightningLab) Reorg(depth int, outcome string) Block {
	return request[Block](lab, "chain/reorg", map[string]any{"depth": depth, "outcome": outcome})
}

// SetFeeRate sets the fee rate that the chain estimates, and returns it.
func (lab *LightningLab) SetFeeRate(satPerVbyte int) int {
	return request[struct{ SatPerVbyte int }](lab, "chain/fee-rate", map[string]any{"satPerVbyte": satPerVbyte}).SatPerVbyte
}
