# Three nodes, a gateway and a worker on one machine, from the image that Containerfile makes: http://localhost:8080
# "Containers" in client/manual/operators/install.md shows how to create the first administrator.
name: maitred

x-node: &node
  image: localhost/maitred
  restart: unless-stopped
  stop_grace_period: 15s # it hands its shards over
  environment: {MAITRE_CLUSTER: /etc/maitred/cluster.client} # for: docker compose exec node-1 bash
  depends_on:
    files:
      condition: service_completed_successfully

services:
  files: # keys and configuration, once. The gateway and the worker get only what they need.
    image: localhost/maitred
    command:
      - sh
      - -ec
      - |
        umask 077
        test -e /etc/maitred/admin.token ||
          maitred create-cluster --dir /etc/maitred --data /var/lib/maitred --hosts 172.30.74.11,172.30.74.12,172.30.74.13
        sed -i 's/endpoint = 127.0.0.1:/endpoint = 0.0.0.0:/' /etc/maitred/node-*.conf # metrics, for Prometheus
        for service in gateway worker; do
          cd /var/lib/maitre-$$service
          cp /etc/maitred/cluster.client .
          test -s key || maitred service-key $$service /etc/maitred/cluster.secret >key
        done
    volumes: [files:/etc/maitred, gateway:/var/lib/maitre-gateway, worker:/var/lib/maitre-worker]
  node-1:
    <<: *node
    command: maitred --config /etc/maitred/node-1.conf
    volumes: [files:/etc/maitred:ro, data-1:/var/lib/maitred]
    networks: {cluster: {ipv4_address: 172.30.74.11}}
  node-2:
    <<: *node
    command: maitred --config /etc/maitred/node-2.conf
    volumes: [files:/etc/maitred:ro, data-2:/var/lib/maitred]
    networks: {cluster: {ipv4_address: 172.30.74.12}}
  node-3:
    <<: *node
    command: maitred --config /etc/maitred/node-3.conf
    volumes: [files:/etc/maitred:ro, data-3:/var/lib/maitred]
    networks: {cluster: {ipv4_address: 172.30.74.13}}
  gateway:
    <<: *node
    command: maitre-gateway --listen 0.0.0.0:8080 --plain --key-file /var/lib/maitre-gateway/key --metrics 0.0.0.0:8081
    environment: {MAITRE_CLUSTER: /var/lib/maitre-gateway/cluster.client}
    volumes: [gateway:/var/lib/maitre-gateway]
    ports: ["127.0.0.1:8080:8080"]
    networks: [cluster]
  worker: # add --mail and the other options of maitre-worker --help
    <<: *node
    command: maitre-worker --key-file /var/lib/maitre-worker/key --site http://localhost:8080 --metrics 0.0.0.0:8082
    environment: {MAITRE_CLUSTER: /var/lib/maitre-worker/cluster.client}
    volumes: [worker:/var/lib/maitre-worker]
    networks: [cluster]

networks:
  cluster:
    ipam:
      config: [{subnet: 172.30.74.0/24}]

volumes: {files: , data-1: , data-2: , data-3: , gateway: , worker: }
