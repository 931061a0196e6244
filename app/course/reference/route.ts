// The course's one method of finding a fault, in Markdown. The reference shows all of it as a page, which must fit
// one sheet of paper, and a chapter quotes it with `::route`.
import { ROUTE_PAGE } from '../../contracts/lab/reference.ts';

interface Question {
  readonly title: string;
  /** Needs only kubectl in one namespace. */
  readonly readFirst: string;
  /** A chapter's short form of the answers. */
  readonly suspects: string;
  readonly answers: readonly Answer[];
}

type Answer = readonly [seen: string, meaning: string];

const INTRODUCTION = [
  'Follow the path of `kubectl apply`, and stop at the first thing that did not happen. An error or event shows that someone tried, and usually points at the manifest. Silence points at the component whose turn it was, but only for a new object, since events expire after an hour.',
  'Replace the words in capitals, and add `-n` for your namespace. Give `describe` one full name, or it may leave the events out.',
];

const QUESTIONS: readonly Question[] = [
  {
    title: 'Was it stored?',
    readFirst:
      'Try a read, `kubectl get deployment DEPLOYMENT`, and a write, `kubectl create configmap write-test`. Tidy up with `kubectl delete configmap write-test`.',
    suspects:
      'If kubectl hangs or cannot connect, examine the control plane node: its runtime and kubelet, then etcd, then the API server.',
    answers: [
      ['Either error names etcd or a webhook', 'examine that.'],
      [
        'NotFound, Forbidden or Unauthorized',
        'check `kubectl config current-context`, your credentials, and what `apply` said.',
      ],
      [
        'No answer, or another error',
        'if the context is right, log in to the control plane node. Examine the runtime (containerd), the kubelet, etcd and the API server, in that order, and take the first that is stopped or crashing. If all run, read the logs of etcd and the API server.',
      ],
    ],
  },
  {
    title: 'Is there a Pod of the newest template?',
    readFirst:
      '`kubectl describe deployment DEPLOYMENT` names its `NewReplicaSet`. Read the events there, and in `kubectl describe replicaset REPLICASET`.',
    suspects: 'If something is missing and no event says why, suspect the controller manager.',
    answers: [
      ['FailedCreate', 'the event names what refused the Pod, such as a quota, a policy or a webhook.'],
      [
        'It names no ReplicaSet, or Pods are missing without a warning',
        'unless the rollout is paused, suspect the controller manager.',
      ],
    ],
  },
  {
    title: 'Does it have a node?',
    readFirst: 'Find the newest Pod in `kubectl get pods -o wide`, and read its events in `kubectl describe pod POD`.',
    suspects: 'With no node and `Events: <none>`, suspect the scheduler.',
    answers: [
      [
        'FailedScheduling',
        'the event says what the nodes lack. If it mentions taints, take any node that is not ready in `kubectl get nodes` to question 4.',
      ],
      [
        'No node and no event',
        'look for `schedulingGates` or an unusual `schedulerName` in `kubectl get pod POD -o yaml`. Otherwise suspect the scheduler.',
      ],
    ],
  },
  {
    title: 'Does it run, and is it ready?',
    readFirst: "Read the Pod's later events. If it has restarted, read `kubectl logs POD --previous`.",
    suspects:
      "If `kubectl get nodes` says `NotReady`, or the Pod gets no sandbox, suspect that node's runtime, kubelet or network plugin.",
    answers: [
      [
        'In any case',
        'read the conditions in `kubectl describe node NODE`. On a silent node, `Running` is out of date.',
      ],
      ['Ready is Unknown, or no event follows Scheduled', "examine that node's runtime, then its kubelet."],
      [
        'Ready is False, or a pressure is True',
        'the message names the runtime, the network plugin, or what has run out.',
      ],
      [
        'FailedCreatePodSandBox',
        'the event quotes the error. It is from the network plugin if it mentions the network, and otherwise from the runtime.',
      ],
      ['A failed pull, mount or probe, or an exit', 'usually the manifest or the app.'],
    ],
  },
  {
    title: 'Can it be reached?',
    readFirst:
      'Compare the selector, endpoints and `TargetPort` in `kubectl describe service SERVICE` with the Pods. Then send a request from a Pod: `kubectl exec POD -- curl -sS -m 9 ADDRESS`.',
    suspects:
      "From a Pod on each node, try the Pod's address (the network plugin), the Service's (kube-proxy) and its name (DNS). Last, try from outside (the cloud controller manager).",
    answers: [
      ['No Pod has curl', 'start one with `kubectl run caller --image=nginx:1.27`, and delete it afterwards.'],
      ['Endpoints are missing or stale', 'if the selector matches ready Pods, suspect the controller manager.'],
      [
        'The endpoints are right',
        "from a Pod on each node, request the Pod's address, the Service's address and its name, each with its port. Take the first that fails.",
      ],
      [
        "The Pod's address fails",
        'check the port and `kubectl get networkpolicies`. If it fails only between nodes, suspect the network plugin or a firewall: on both, read `ip route`, and look for `DROP` in `iptables-save -t filter`.',
      ],
      ["The Service's address fails", "suspect kube-proxy on the caller's node, or what replaces it, such as Cilium."],
      [
        'Its name fails',
        'compare the server in `kubectl exec POD -- cat /etc/resolv.conf` with `kubectl get service kube-dns -n kube-system`. If they agree, suspect CoreDNS, and otherwise the `clusterDNS` setting of that kubelet.',
      ],
      [
        'It fails from outside',
        "read the events of the Ingress and the Service. With no address and no event, suspect the Ingress's controller or the cloud controller manager.",
      ],
    ],
  },
];

const STATES =
  'A suspect is stopped, crashing, or running and refused. Only its log shows the third, so `Running` and a renewed Lease clear nobody.';

const WAYS_TO_LOOK: readonly Answer[] = [
  [
    'With kubectl first',
    'find its Pod in `kubectl get pods -n kube-system -o wide`, on the affected node if there are several, and read `kubectl logs -n kube-system SUSPECT --tail=20`.',
  ],
  [
    'If that fails, on its node',
    '`crictl ps -a` lists a crashing container as `Exited`, often beside a new try. Read the one that exited, with `crictl logs --tail=20 ID`, or the new try if that is gone.',
  ],
  [
    'The kubelet and the runtime, on their node',
    '`systemctl status kubelet` says `inactive` if it is stopped. One that crashes is `activating`, `failed`, or active for only seconds. Read its own lines in `journalctl -u kubelet -n 50`, and do the same for `containerd`.',
  ],
];

const FINDINGS: readonly Answer[] = [
  [
    'No Pod or container',
    "describe its DaemonSet or Deployment. For kubeadm's control plane, `ls /etc/kubernetes/manifests`{on=any-node} on its node should show a file for it. If so, read the kubelet's journal.",
  ],
  [
    'It crashes',
    'its last lines name a flag, file or address. If they do not, describe its Pod: a probe or limit may have killed it.',
  ],
  [
    'Unauthorized or x509',
    'a credential is wrong or has expired. The log of whoever refused it, usually the API server, says why.',
  ],
  ['Forbidden', 'the user that it names lacks a role.'],
  [
    'Connection refused, or a timeout',
    'examine what it calls. If that is well, compare the address and port: kubeadm uses 6443 for the API server, and 2379 for etcd.',
  ],
  ['It runs, logs nothing and does no work', 'it may hang. Restart it.'],
];

const OLD_ERRORS =
  'Healthy components log errors too. Trust those that still repeat, and the last before an exit. If you see none, read further back.';

const WITHOUT_LOGIN =
  "On a managed cluster, the control plane has no Pods, and its logs are in the provider's console. Send them the question that failed, its output and the time, with `kubectl get --raw '/readyz?verbose'` and `kubectl get leases -n kube-system -o yaml`. Read a broken node's conditions and events, then drain and replace it. Names and places differ on [other clusters](reference:other-clusters), such as k3s.";

const listOf = (answers: readonly Answer[], emphasis = '**'): string =>
  answers.map(([seen, meaning]) => `- ${emphasis}${seen}:${emphasis} ${meaning}`).join('\n');

const paragraphs = (...texts: readonly string[]): string => texts.join('\n\n');

/** The sections of the page. On paper, each stays in one column. */
export const ROUTE_SECTIONS: readonly string[] = [
  paragraphs(...INTRODUCTION),
  ...QUESTIONS.map(({ title, readFirst, answers }, index) =>
    paragraphs(`## ${index + 1}. ${title}`, readFirst, listOf(answers)),
  ),
  paragraphs('## Examine the suspect', STATES, listOf(WAYS_TO_LOOK)),
  paragraphs('## Read what it says', OLD_ERRORS, listOf(FINDINGS)),
  paragraphs('## Where you cannot log in', WITHOUT_LOGIN),
];

const LOGIN_IN_ORRERY = 'In Orrery, you log in to a node with `lab shell NODE`.';
const LINK = `[${ROUTE_PAGE.title}](reference:${ROUTE_PAGE.id}) says what each answer means, on one page that you can print.`;

const numbered = (textOf: (question: Question) => string): string =>
  QUESTIONS.map((question, index) => `${index + 1}. *${question.title}* ${textOf(question)}`).join('\n');

/** What `::route{with=…}` stands for. In a chapter, bold is kept for new terms. */
export const ROUTE_QUOTES: ReadonlyMap<string, string> = new Map([
  [
    'nothing',
    paragraphs(
      numbered(() => ''),
      LINK,
    ),
  ],
  [
    'commands',
    paragraphs(
      numbered(({ readFirst }) => readFirst),
      LINK,
    ),
  ],
  [
    'suspects',
    paragraphs(
      numbered(({ readFirst, suspects }) => `${readFirst} ${suspects}`),
      `${STATES} ${LOGIN_IN_ORRERY}`,
      listOf(WAYS_TO_LOOK, '*'),
      LINK,
    ),
  ],
]);
