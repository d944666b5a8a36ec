// Preloaded into Node for Windows under Wine 8, where a socket with keep-alive cannot connect. Windows
// itself needs none of this.
process.binding("tcp_wrap").TCP.prototype.setKeepAlive = () => 0;
