SELECT lnd_fence.add_node('lnd_a');
SELECT lnd_fence.add_node('lnd_b');
SELECT lnd_fence.add_node('lnd_c');
