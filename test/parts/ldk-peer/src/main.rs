//! A regtest peer with LDK's default behaviour and anchor channels, which listens on the loopback port in its argument.
//!
//! It reads one command per line: `block HEIGHT HEX`, `invoice ID` or `pay ID INVOICE`, where ID is a number.
//! It prints `key KEY`, `invoice ID INVOICE`, `payment ID STATUS`, `closed REASON` and `broadcast HEX`.
mod host;

use bitcoin::{block::Block, consensus::encode, Network};
use host::Host;
use lightning::chain::{chainmonitor::ChainMonitor, BestBlock, Filter, Listen};
use lightning::events::{Event, EventsProvider};
use lightning::ln::channelmanager::{
    Bolt11InvoiceParameters, ChainParameters, ChannelManager, PaymentId, Retry,
};
use lightning::ln::peer_handler::{IgnoringMessageHandler, PeerManager};
use lightning::onion_message::messenger::NullMessageRouter;
use lightning::routing::{
    gossip::NetworkGraph, router::DefaultRouter, scoring::FixedPenaltyScorer,
};
use lightning::sign::{KeysManager, NodeSigner};
use lightning::util::config::{MaxDustHTLCExposure, UserConfig};
use lightning_net_tokio::{setup_inbound, SocketDescriptor};
use std::sync::RwLock;
use std::time::{Duration, SystemTime};

/// Gives a value the lifetime of the program, so that threads can share it.
fn leak<T>(value: T) -> &'static T {
    Box::leak(Box::new(value))
}

fn to_payment_id(id: &str) -> PaymentId {
    let mut bytes = [0; 32];
    bytes[..8].copy_from_slice(&id.parse::<u64>().unwrap().to_le_bytes());
    PaymentId(bytes)
}

fn report_payment(id: PaymentId, status: &str) {
    println!(
        "payment {} {status}",
        u64::from_le_bytes(id.0[..8].try_into().unwrap())
    );
}

#[tokio::main(worker_threads = 2)]
async fn main() {
    let port = std::env::args().nth(1).expect("Usage: ldk-peer PORT");
    let now = SystemTime::UNIX_EPOCH.elapsed().unwrap().as_secs();
    let network = Network::Regtest;
    let host = leak(Host);
    let keys = leak(KeysManager::new(&[7; 32], now, 0, true));
    let filter = None::<&'static (dyn Filter + Send + Sync)>;
    let monitor = leak(ChainMonitor::new(
        filter,
        host,
        host,
        host,
        host,
        keys,
        keys.get_peer_storage_key(),
    ));
    let scorer = leak(RwLock::new(FixedPenaltyScorer::with_penalty(0)));
    let router = leak(DefaultRouter::new(
        leak(NetworkGraph::new(network, host)),
        host,
        keys,
        scorer,
        (),
    ));
    let mut config = UserConfig::default();
    // lnd opens only anchor channels, which LDK lets its user accept one by one.
    config
        .channel_handshake_config
        .negotiate_anchors_zero_fee_htlc_tx = true;
    config.manually_accept_inbound_channels = true;
    // The test's payments are dust, and many can be pending at once.
    config.channel_config.max_dust_htlc_exposure =
        MaxDustHTLCExposure::FixedLimitMsat(1_000_000_000);
    let chain = ChainParameters {
        network,
        best_block: BestBlock::from_network(network),
    };
    let messages = leak(NullMessageRouter {});
    let manager = leak(ChannelManager::new(
        host, monitor, host, router, messages, host, keys, keys, keys, config, chain, now as u32,
    ));
    let ignore = leak(IgnoringMessageHandler {});
    let peers = leak(
        PeerManager::<SocketDescriptor, _, _, _, _, _, _, _>::new_channel_only(
            manager, ignore, now as u32, &[9; 32], host, keys, ignore,
        ),
    );

    let listener = tokio::net::TcpListener::bind(format!("127.0.0.1:{port}"))
        .await
        .unwrap();
    tokio::spawn(async move {
        while let Ok((stream, _)) = listener.accept().await {
            tokio::spawn(setup_inbound(peers, stream.into_std().unwrap()));
        }
    });

    std::thread::spawn(move || {
        for tick in 1u64.. {
            std::thread::sleep(Duration::from_millis(20));
            // LDK recommends 10 s between pings, and a minute for the channels' timer.
            if tick % 500 == 0 {
                peers.timer_tick_occurred();
            }
            if tick % 3000 == 0 {
                manager.timer_tick_occurred();
            }
            manager.process_pending_htlc_forwards();
            manager.process_pending_events(&|event| {
                match event {
                    Event::OpenChannelRequest {
                        temporary_channel_id,
                        counterparty_node_id,
                        ..
                    } => manager
                        .accept_inbound_channel(
                            &temporary_channel_id,
                            &counterparty_node_id,
                            0,
                            None,
                        )
                        .unwrap(),
                    Event::PaymentClaimable { purpose, .. } => {
                        manager.claim_funds(purpose.preimage().unwrap())
                    }
                    Event::PaymentSent { payment_id, .. } => {
                        report_payment(payment_id.unwrap(), "SUCCEEDED")
                    }
                    Event::PaymentFailed { payment_id, .. } => report_payment(payment_id, "FAILED"),
                    Event::ChannelClosed { reason, .. } => println!("closed {reason}"),
                    _ => {}
                }
                Ok(())
            });
            peers.process_events();
        }
    });

    println!("key {}", manager.get_our_node_id());
    for line in std::io::stdin().lines().map(Result::unwrap) {
        match line.split(' ').collect::<Vec<_>>()[..] {
            ["block", height, hex] => {
                let block: Block = encode::deserialize_hex(hex).unwrap();
                monitor.block_connected(&block, height.parse().unwrap());
                manager.block_connected(&block, height.parse().unwrap());
            }
            ["invoice", id] => {
                let options = Bolt11InvoiceParameters {
                    amount_msats: Some(1_000_000),
                    ..Default::default()
                };
                println!(
                    "invoice {id} {}",
                    manager.create_bolt11_invoice(options).unwrap()
                );
            }
            ["pay", id, invoice] => {
                let (id, invoice) = (to_payment_id(id), invoice.parse().unwrap());
                if manager
                    .pay_for_bolt11_invoice(
                        &invoice,
                        id,
                        None,
                        Default::default(),
                        Retry::Attempts(0),
                    )
                    .is_err()
                {
                    report_payment(id, "FAILED");
                }
            }
            _ => panic!("Unknown command: {line}"),
        }
    }
}
