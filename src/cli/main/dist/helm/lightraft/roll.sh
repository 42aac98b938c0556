#!/bin/sh
# sh roll.sh [STATEFULSET [NAMESPACE]]
#
# Replaces the outdated pods of a StatefulSet one by one, and ends when all pods are up to date and available.
# It evicts them, so the PodDisruptionBudget refuses while another pod is down. Safe to interrupt and to repeat.
set -eu

name=${1:-lightraft}
namespace=${2:-$(kubectl config view --minify -o 'jsonpath={..namespace}')}
namespace=${namespace:-default}
pods=/api/v1/namespaces/$namespace/pods

# The chart's Job runs in Lightraft's image, which has curl, but neither kubectl nor jq.
if command -v kubectl >/dev/null; then
  get() { kubectl get --raw "$1"; }
  post() { kubectl create --raw "$1" -f -; }
else
  account=/var/run/secrets/kubernetes.io/serviceaccount
  get() {
    curl -fsS --max-time 30 --cacert "$account/ca.crt" -H "Authorization: Bearer $(cat "$account/token")" \
      "https://kubernetes.default.svc$@"
  }
  post() { get "$1" -H 'Content-Type: application/json' -d @-; }
fi

# values KEY JSON: prints each value of the key.
values() { printf '%s' "$2" | tr -d ' \n' | grep -o "\"$1\":\"\{0,1\}[^\",}]*" | sed 's/^[^:]*:"\{0,1\}//'; }

is_ready() {
  pod_json=$(get "$pods/$1") || return 0
  [ "$(values ready "$pod_json" | sort -u)" = true ]
}

evict() {
  refusal=$(echo "{\"apiVersion\":\"policy/v1\",\"kind\":\"Eviction\",\"metadata\":{\"name\":\"$1\"}}" |
    post "$pods/$1/eviction" 2>&1)
}

said=
say() {
  [ "$1" = "$said" ] || echo "$1"
  said=$1
}

while :; do
  state=$(get "/apis/apps/v1/namespaces/$namespace/statefulsets/$name")
  if [ "$(values observedGeneration "$state")" = "$(values generation "$state")" ]; then
    wanted=$(values replicas "$state" | head -n 1)
    available=$(values availableReplicas "$state")
    updated=$(values updatedReplicas "$state")
    revision=$(values updateRevision "$state")
    list=$(get "$pods?labelSelector=app%3D$name,controller-revision-hash,controller-revision-hash!%3D$revision")
    outdated=$(values statefulset.kubernetes.io/pod-name "$list" | sort -rV)
    if [ -z "$outdated" ] && [ "$available" = "$wanted" ] && [ "${updated:-0}" = "$wanted" ]; then
      echo "All $wanted pods of $name are up to date and available."
      exit
    fi
    message="Waiting: $available of $wanted pods are available."
    for pod in $outdated; do
      # A pod that is down already goes first: the update may be what repairs it.
      if [ "$available" = "$wanted" ] || ! is_ready "$pod"; then
        if evict "$pod"; then message="Replacing $pod."; break; fi
        message="Waiting to evict $pod: $refusal"
        [ "$available" != "$wanted" ] || break
      fi
    done
    say "$message"
  fi
  sleep 2
done
