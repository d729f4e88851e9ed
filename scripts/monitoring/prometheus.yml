# An example configuration for Prometheus, for a node, a gateway and a worker on its own machine. Add a target for each
# further one. client/manual/operators/monitoring.md explains how to make them reachable.
global:
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files:
  - alerts.yml

scrape_configs:
  - job_name: maitred
    static_configs:
      - targets: ["127.0.0.1:7701"]
  - job_name: maitre-gateway
    static_configs:
      - targets: ["127.0.0.1:8081"]
  - job_name: maitre-worker
    static_configs:
      - targets: ["127.0.0.1:8082"]
