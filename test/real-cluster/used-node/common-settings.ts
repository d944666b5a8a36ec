/**
 * The settings of a widely used lnd.conf: that of the RaspiBolt guide, as of March 2026. Those for
 * its paths, ports, network, chain backend and Tor are left out.
 */
export const commonSettings: readonly string[] = [
  ...["--gc-canceled-invoices-on-startup", "--gc-canceled-invoices-on-the-fly"],
  ...["--accept-keysend", "--accept-amp", "--wtclient.active"],
  ...["--tlsautorefresh", "--tlsdisableautofill"],
  ...["--maxpendingchannels=5", "--minchansize=100000", "--coop-close-target-confs=24"],
  ...["--protocol.simple-taproot-chans", "--protocol.wumbo-channels", "--protocol.rbf-coop-close"],
  ...["--ignore-historical-gossip-filters", "--stagger-initial-reconnect"],
  ...["--db.bolt.auto-compact", "--db.bolt.auto-compact-min-age=168h"],
];
