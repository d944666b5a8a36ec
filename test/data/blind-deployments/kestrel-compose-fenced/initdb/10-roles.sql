CREATE ROLE lnd_a LOGIN PASSWORD 'fake-lnd_a-password';
CREATE ROLE lnd_b LOGIN PASSWORD 'fake-lnd_b-password';
CREATE ROLE lnd_c LOGIN PASSWORD 'fake-lnd_c-password';
