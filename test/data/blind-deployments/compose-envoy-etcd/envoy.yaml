static_resources:
  listeners:
    - name: grpc
      address:
        socket_address: {address: 0.0.0.0, port_value: 10009}
      filter_chains:
        - filters:
            - name: envoy.filters.network.tcp_proxy
              typed_config:
                "@type": type.googleapis.com/envoy.extensions.filters.network.tcp_proxy.v3.TcpProxy
                stat_prefix: grpc
                cluster: lnd_grpc
                idle_timeout: 0s
    - name: rest
      address:
        socket_address: {address: 0.0.0.0, port_value: 8080}
      filter_chains:
        - filters:
            - name: envoy.filters.network.tcp_proxy
              typed_config:
                "@type": type.googleapis.com/envoy.extensions.filters.network.tcp_proxy.v3.TcpProxy
                stat_prefix: rest
                cluster: lnd_rest
                idle_timeout: 0s
    - name: p2p
      address:
        socket_address: {address: 0.0.0.0, port_value: 9735}
      filter_chains:
        - filters:
            - name: envoy.filters.network.tcp_proxy
              typed_config:
                "@type": type.googleapis.com/envoy.extensions.filters.network.tcp_proxy.v3.TcpProxy
                stat_prefix: p2p
                cluster: lnd_p2p
                idle_timeout: 0s
  clusters:
    - name: lnd_grpc
      common_lb_config:
        healthy_panic_threshold: {value: 0}
      type: STRICT_DNS
      dns_lookup_family: V4_ONLY
      connect_timeout: 2s
      close_connections_on_host_health_failure: true
      ignore_health_on_host_removal: true
      transport_socket_matches:
        - name: health
          match: {health: true}
          transport_socket:
            name: envoy.transport_sockets.tls
            typed_config:
              "@type": type.googleapis.com/envoy.extensions.transport_sockets.tls.v3.UpstreamTlsContext
      health_checks:
        - timeout: 2s
          interval: 2s
          no_traffic_interval: 2s
          unhealthy_threshold: 2
          healthy_threshold: 1
          transport_socket_match_criteria: {health: true}
          http_health_check:
            path: /v1/state
            receive:
              - text: "5345525645525f414354495645" # SERVER_ACTIVE
      load_assignment:
        cluster_name: lnd_grpc
        endpoints:
          - lb_endpoints:
              - endpoint:
                  address:
                    socket_address: {address: lnd-0, port_value: 10009}
                  health_check_config: {port_value: 8080}
              - endpoint:
                  address:
                    socket_address: {address: lnd-1, port_value: 10009}
                  health_check_config: {port_value: 8080}
              - endpoint:
                  address:
                    socket_address: {address: lnd-2, port_value: 10009}
                  health_check_config: {port_value: 8080}
    - name: lnd_rest
      common_lb_config:
        healthy_panic_threshold: {value: 0}
      type: STRICT_DNS
      dns_lookup_family: V4_ONLY
      connect_timeout: 2s
      close_connections_on_host_health_failure: true
      ignore_health_on_host_removal: true
      transport_socket_matches:
        - name: health
          match: {health: true}
          transport_socket:
            name: envoy.transport_sockets.tls
            typed_config:
              "@type": type.googleapis.com/envoy.extensions.transport_sockets.tls.v3.UpstreamTlsContext
      health_checks:
        - timeout: 2s
          interval: 2s
          no_traffic_interval: 2s
          unhealthy_threshold: 2
          healthy_threshold: 1
          transport_socket_match_criteria: {health: true}
          http_health_check:
            path: /v1/state
            receive:
              - text: "5345525645525f414354495645" # SERVER_ACTIVE
      load_assignment:
        cluster_name: lnd_rest
        endpoints:
          - lb_endpoints:
              - endpoint:
                  address:
                    socket_address: {address: lnd-0, port_value: 8080}
                  health_check_config: {port_value: 8080}
              - endpoint:
                  address:
                    socket_address: {address: lnd-1, port_value: 8080}
                  health_check_config: {port_value: 8080}
              - endpoint:
                  address:
                    socket_address: {address: lnd-2, port_value: 8080}
                  health_check_config: {port_value: 8080}
    - name: lnd_p2p
      common_lb_config:
        healthy_panic_threshold: {value: 0}
      type: STRICT_DNS
      dns_lookup_family: V4_ONLY
      connect_timeout: 2s
      close_connections_on_host_health_failure: true
      ignore_health_on_host_removal: true
      transport_socket_matches:
        - name: health
          match: {health: true}
          transport_socket:
            name: envoy.transport_sockets.tls
            typed_config:
              "@type": type.googleapis.com/envoy.extensions.transport_sockets.tls.v3.UpstreamTlsContext
      health_checks:
        - timeout: 2s
          interval: 2s
          no_traffic_interval: 2s
          unhealthy_threshold: 2
          healthy_threshold: 1
          transport_socket_match_criteria: {health: true}
          http_health_check:
            path: /v1/state
            receive:
              - text: "5345525645525f414354495645" # SERVER_ACTIVE
      load_assignment:
        cluster_name: lnd_p2p
        endpoints:
          - lb_endpoints:
              - endpoint:
                  address:
                    socket_address: {address: lnd-0, port_value: 9735}
                  health_check_config: {port_value: 8080}
              - endpoint:
                  address:
                    socket_address: {address: lnd-1, port_value: 9735}
                  health_check_config: {port_value: 8080}
              - endpoint:
                  address:
                    socket_address: {address: lnd-2, port_value: 9735}
                  health_check_config: {port_value: 8080}
