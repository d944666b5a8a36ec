CREATE ROLE node1 LOGIN PASSWORD 'fake-node1-password';
CREATE ROLE node2 LOGIN PASSWORD 'fake-node2-password';
SELECT lnd_fence.add_node('node1');
SELECT lnd_fence.add_node('node2');
