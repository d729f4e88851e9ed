# Three nodes, two gateways and two workers under Kubernetes, from the image that Containerfile makes (put where your
# registry has it below). Keys and configuration are made once, on your own machine:
#
#   maitred create-cluster --dir ./cluster --data /var/lib/maitred --hosts maitred-0.maitred,maitred-1.maitred,maitred-2.maitred
#   maitred service-key gateway ./cluster/cluster.secret >./cluster/gateway.token
#   maitred service-key worker ./cluster/cluster.secret >./cluster/worker.token
#   kubectl create secret generic maitred --from-file=./cluster
#   kubectl apply -f kubernetes.yaml
#
# Point an Ingress that terminates TLS at the service maitre-gateway, and put its address into --site of the worker.
# Clients in the same namespace take cluster.client out of that secret. ./cluster makes administrators: keep it safe.
apiVersion: v1
kind: Service
metadata:
  name: maitred
  labels: {app: maitred}
spec:
  clusterIP: None
  publishNotReadyAddresses: true # a node is ready once it has found the others, by these names
  selector: {app: maitred}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: maitred
spec:
  maxUnavailable: 1 # two of three must be there to write
  selector:
    matchLabels: {app: maitred}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: maitred
spec:
  serviceName: maitred
  replicas: 3
  podManagementPolicy: Parallel # no node is ready alone
  selector:
    matchLabels: {app: maitred}
  template:
    metadata:
      labels: {app: maitred}
    spec:
      terminationGracePeriodSeconds: 15 # it hands its shards over
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        seccompProfile: {type: RuntimeDefault}
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: {app: maitred}
      initContainers:
        - name: files # a node refuses keys that others can read, and a secret's files are its group's, too
          image: maitred
          command: [bash, -ec]
          args:
            - |
              n=$((${HOSTNAME##*-} + 1))
              cd /secret
              install -m 0600 nodes.conf cluster.secret node-$n.conf node-$n.secret /etc/maitred
              sed -i 's/endpoint = 127.0.0.1:/endpoint = 0.0.0.0:/' /etc/maitred/node-$n.conf # metrics, for Prometheus
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: secret, mountPath: /secret, readOnly: true}
            - {name: files, mountPath: /etc/maitred}
      containers:
        - name: node
          image: maitred
          command: [bash, -c, 'exec maitred --config /etc/maitred/node-$((${HOSTNAME##*-} + 1)).conf']
          resources:
            requests: {cpu: 500m, memory: 1Gi}
            limits: {memory: 1Gi}
          startupProbe: # a long log takes a while to read
            exec: &live
              command: [bash, -c, 'exec 3<>/dev/tcp/127.0.0.1/$((7701 + ${HOSTNAME##*-})) && printf "GET /livez HTTP/1.0\r\n\r\n" >&3 && read -r -t 2 _ code _ <&3 && [ "$code" = 200 ]']
            periodSeconds: 2
            failureThreshold: 300
          livenessProbe:
            exec: *live
            periodSeconds: 10
            timeoutSeconds: 3
            failureThreshold: 6
          readinessProbe:
            exec:
              command: [bash, -c, 'exec 3<>/dev/tcp/127.0.0.1/$((7701 + ${HOSTNAME##*-})) && printf "GET /readyz HTTP/1.0\r\n\r\n" >&3 && read -r -t 2 _ code _ <&3 && [ "$code" = 200 ]']
            periodSeconds: 2
            timeoutSeconds: 3
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: files, mountPath: /etc/maitred, readOnly: true}
            - {name: data, mountPath: /var/lib/maitred}
      volumes:
        - name: secret
          secret: {secretName: maitred}
        - name: files
          emptyDir: {medium: Memory}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 20Gi}
---
apiVersion: v1
kind: Service
metadata:
  name: maitre-gateway
spec:
  selector: {app: maitre-gateway}
  ports:
    - {name: http, port: 80, targetPort: http}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: maitre-gateway
spec:
  replicas: 2
  selector:
    matchLabels: {app: maitre-gateway}
  template:
    metadata:
      labels: {app: maitre-gateway}
    spec:
      terminationGracePeriodSeconds: 30 # the preStop hook, and up to 10 s for requests in progress
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: gateway
          image: maitred
          command: [maitre-gateway, --cluster, /secret/cluster.client, --key-file, /secret/key]
          args: [--listen, '0.0.0.0:8080', --plain, --trust-proxy, --metrics, '0.0.0.0:8081']
          env:
            - {name: MAITRE_KNOWN_NODES, value: /state/cluster.client.nodes}
          ports:
            - {name: http, containerPort: 8080}
            - {name: metrics, containerPort: 8081}
          resources:
            requests: {cpu: 100m, memory: 128Mi}
            limits: {memory: 1Gi}
          lifecycle:
            preStop: # requests keep arriving until every proxy has learned that the pod is ending
              exec: {command: [sleep, '15']}
          livenessProbe:
            httpGet: {path: /livez, port: metrics}
          readinessProbe:
            httpGet: {path: /readyz, port: metrics}
            periodSeconds: 2
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: secret, mountPath: /secret, readOnly: true}
            - {name: state, mountPath: /state}
      volumes:
        - name: secret # not the cluster secret
          secret:
            secretName: maitred
            defaultMode: 288 # 0440
            items:
              - {key: cluster.client, path: cluster.client}
              - {key: gateway.token, path: key}
        - name: state
          emptyDir: {}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: maitre-worker
spec:
  replicas: 2 # one is active, and the other takes over
  selector:
    matchLabels: {app: maitre-worker}
  template:
    metadata:
      labels: {app: maitre-worker}
    spec:
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: worker
          image: maitred
          command: [maitre-worker, --cluster, /secret/cluster.client, --key-file, /secret/key]
          args: [--site, 'https://book.example.com', --metrics, '0.0.0.0:8082']
          env:
            - {name: MAITRE_KNOWN_NODES, value: /state/cluster.client.nodes}
          ports:
            - {name: metrics, containerPort: 8082}
          resources:
            requests: {cpu: 100m, memory: 128Mi}
            limits: {memory: 1Gi}
          livenessProbe:
            httpGet: {path: /livez, port: metrics}
          readinessProbe:
            httpGet: {path: /readyz, port: metrics}
            periodSeconds: 2
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: secret, mountPath: /secret, readOnly: true}
            - {name: state, mountPath: /state}
      volumes:
        - name: secret # not the cluster secret
          secret:
            secretName: maitred
            defaultMode: 288 # 0440
            items:
              - {key: cluster.client, path: cluster.client}
              - {key: worker.token, path: key}
        - name: state
          emptyDir: {}
