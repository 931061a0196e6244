// The words of the course's one method of finding a fault, in Markdown. `route-page.ts` draws them on the two sides of
// a sheet, and `route-quote.ts` in a chapter. A fault that the questions miss belongs in an entry of the reference.
import { REFERENCE_SEARCH, ROUTE_PAGE } from '../../contracts/lab/reference.ts';

/** Something that the reader may see, and the id of its entry in the reference. */
export type Sign = readonly [seen: string, entry: string];

/** What to read, and the commands that show it. */
export interface Look {
  readonly read: string;
  readonly commands: readonly string[];
}

export interface Symptoms extends Look {
  readonly label: string;
  readonly signs: readonly Sign[];
}

export interface Suspects extends Look {
  readonly answers: readonly (readonly [seen: string, meaning: string])[];
}

export interface Question {
  readonly title: string;
  /** It stays in one namespace, changes nothing, and blames no component. */
  readonly app: readonly Symptoms[];
  readonly cluster: Suspects;
}

const DESCRIBE_POD = 'kubectl describe pod POD';
const DESCRIBE_OWNER = 'kubectl describe replicaset REPLICASET';
const DESCRIBE_SERVICE = 'kubectl describe service SERVICE';
const SEND_REQUEST = 'kubectl exec POD -- curl -sS -m 9 ADDRESS';

export const QUESTIONS: readonly Question[] = [
  {
    title: 'Was it stored?',
    app: [
      {
        label: 'You see',
        signs: [
          ['it is not listed', 'not-found'],
          ['a YAML error', 'yaml-errors'],
          ['Invalid value', 'invalid-value'],
          ['Forbidden', 'forbidden'],
          ['no connection', 'connection-refused'],
        ],
        read: 'Read what `apply` said, and check the context.',
        commands: ['kubectl config get-contexts'],
      },
    ],
    cluster: {
      read: 'Try a write.',
      commands: ['kubectl create configmap write-test', 'kubectl delete configmap write-test'],
      answers: [
        ['The error names etcd or a webhook', 'examine that.'],
        [
          'No answer',
          'check the context. Then, on the control plane node, examine the runtime, the kubelet, etcd and the API server, in that order.',
        ],
      ],
    },
  },
  {
    title: 'Is there a Pod?',
    app: [
      {
        label: 'You see',
        signs: [
          ['too few Pods', 'too-few-pods'],
          ['only old Pods', 'stuck-rollout'],
        ],
        read: 'Read the events of the ReplicaSet, StatefulSet or Job.',
        commands: [DESCRIBE_OWNER],
      },
    ],
    cluster: {
      read: "Read the owner's events.",
      commands: ['kubectl describe deployment DEPLOYMENT', DESCRIBE_OWNER],
      answers: [
        [
          'Something is missing, without a warning',
          'suspect the controller manager, unless the rollout is paused or waits for another Pod, as `Recreate` does.',
        ],
      ],
    },
  },
  {
    title: 'Does it have a node?',
    app: [
      {
        label: 'You see',
        signs: [['Pending', 'pending']],
        read: "Read the Pod's events.",
        commands: [DESCRIBE_POD],
      },
    ],
    cluster: {
      read: "Read the Pod's events.",
      commands: [DESCRIBE_POD, 'kubectl get nodes'],
      answers: [
        ['They mention a taint', 'describe the nodes to find it, even ready ones.'],
        [
          'No node and no event',
          'suspect the scheduler, unless the Pod has `schedulingGates`, `resourceClaims` or another `schedulerName`.',
        ],
      ],
    },
  },
  {
    title: 'Does it run, and is it ready?',
    app: [
      {
        label: 'You see',
        signs: [
          ['ContainerCreating', 'containercreating'],
          ['Init:', 'podinitializing'],
          ['ImagePullBackOff', 'imagepullbackoff'],
          ['Error', 'error'],
          ['CreateContainerConfigError', 'createcontainerconfigerror'],
          ['CrashLoopBackOff', 'crashloopbackoff'],
          ['OOMKilled', 'oomkilled'],
          ['READY 0/1', 'running'],
          ['Evicted', 'evicted'],
          ['Terminating', 'terminating'],
        ],
        read: "Read that Pod's state, events and log. If it crashed but runs again, add `--previous` to `logs`.",
        commands: [DESCRIBE_POD, 'kubectl logs POD -c CONTAINER'],
      },
    ],
    cluster: {
      read: "Read its node's conditions. On a silent node, `Running` is out of date.",
      commands: ['kubectl get pods -o wide', 'kubectl describe node NODE'],
      answers: [
        ['Ready is Unknown, or no event follows Scheduled', "examine that node's runtime, then its kubelet."],
        ['Ready is False, or a pressure is True', 'the message says why.'],
        ['FailedCreatePodSandBox', 'it quotes the network plugin, the runtime or the kubelet itself.'],
      ],
    },
  },
  {
    title: 'Do requests get the right answer?',
    app: [
      {
        label: 'No answer',
        signs: [
          ['refused', 'service-not-working'],
          ['timeout', 'timeout'],
          ['name not found', 'timeout'],
          ['404 or 502 from an Ingress', 'ingress-errors'],
          ['pending address', 'pending-address'],
        ],
        read: "Check the endpoints. Then [from a Pod](reference:debug-container), try the Pod's address, the Service's, and its name.",
        commands: [DESCRIBE_SERVICE, SEND_REQUEST],
      },
      {
        label: 'A wrong answer',
        signs: [
          ['500', 'wrong-answer'],
          ['the old version', 'old-version'],
          ['data is gone', 'data-is-gone'],
          ['slow', 'slow-requests'],
          ['fails sometimes', 'fails-sometimes'],
        ],
        read: 'Repeat the request, and read the log.',
        commands: ['kubectl logs POD'],
      },
    ],
    cluster: {
      read: "From a Pod on each node, try the Pod's address, the Service's, and its name.",
      commands: [DESCRIBE_SERVICE, SEND_REQUEST],
      answers: [
        ['Ready Pods that match are not endpoints', 'suspect the controller manager.'],
        [
          "The Pod's address fails only between nodes",
          'rule out a NetworkPolicy, then suspect the network plugin or a firewall.',
        ],
        [
          'The Pod answers, but not the Service',
          "if its endpoints have ports, suspect kube-proxy on the caller's node, or what replaces it.",
        ],
        [
          'Only the name fails',
          "check its spelling, its namespace, and that policies allow port 53. Then suspect the server in the Pod's `resolv.conf`: CoreDNS, or a cache on the node.",
        ],
        ['No outside address, and no event', "suspect the cloud controller manager, or the Ingress's controller."],
      ],
    },
  },
];

/** One link of the chain: a copy, the command that compares it with the next, and how a difference shows. */
interface Copy {
  readonly name: string;
  readonly command: string;
  readonly signs: readonly Sign[];
}

const COPIES: readonly Copy[] = [
  { name: 'your file', command: 'kubectl diff -f FILE', signs: [['never applied', 'never-applied']] },
  {
    name: 'Deployment',
    command: 'kubectl rollout status deploy/DEPLOYMENT --watch=false',
    signs: [['a stuck rollout', 'stuck-rollout']],
  },
  {
    name: 'Pod',
    command: 'kubectl exec POD -- env',
    signs: [
      ['old settings', 'old-settings'],
      ['same tag', 'same-tag'],
    ],
  },
];

/** It belongs to the last question. */
export const CHAIN = {
  title: 'Is it running what you meant?',
  introduction: 'After a wrong answer, compare each of these with the one before.',
  copies: COPIES,
  end: 'process',
} as const;

export const APP_SIDE = {
  title: 'For an app: where did it stop?',
  introduction:
    'Run `kubectl get all -n NAMESPACE`, and begin at the first sign that you see. The reference explains each one. Replace the capitals, and keep `-n` in every command.',
  closing: [
    'If what you read names something else, such as a database, ask the same questions about that.',
    `If other apps fail too, it fails on one node only, or a new Pod gets no event, turn to [the cluster's side](${ROUTE_PAGE.clusterLink}).`,
    `These questions are a way to begin, and miss many faults. If nothing fits, [search the reference](reference:${REFERENCE_SEARCH}) for what you see.`,
  ],
} as const;

export const CLUSTER_SIDE = {
  title: 'For the cluster: which component?',
  introduction:
    'A warning shows that someone tried, and usually points at the manifest. Silence points at the component whose turn it was, but only for a new object, since events expire after an hour.',
  closing: [
    "On a [managed cluster](reference:managed-cluster), send the provider the question that failed, its output and the time, with `kubectl get --raw '/readyz?verbose'`. Names and places differ on [other clusters](reference:other-clusters), such as k3s.",
  ],
} as const;

interface Examination extends Look {
  readonly title: string;
}

const EXAMINATIONS: readonly Examination[] = [
  {
    title: 'Does it run?',
    read: 'It may be stopped or keep restarting. The kubelet and containerd are services; the others are containers.',
    commands: ['kubectl get pods -n kube-system -o wide', 'crictl ps -a', 'systemctl status kubelet'],
  },
  {
    title: 'What does its log say?',
    read: 'Healthy components log errors too. Trust those that repeat, and the last before an exit.',
    commands: [
      'kubectl logs -n kube-system SUSPECT --tail=20',
      'crictl logs --tail=20 ID',
      'journalctl -u kubelet -n 50',
    ],
  },
  {
    title: 'Whom does it call?',
    read: 'One that runs can still be refused. `Unauthorized` or `x509` means a bad credential, and `Forbidden` a missing role. If it cannot connect, check the address, and examine the other end.',
    commands: [],
  },
  {
    title: 'How is it set up?',
    read: 'A wrong setting may log nothing, so check its flags and files. If they are right and it does no work, it may be stuck.',
    commands: ['kubectl describe pod -n kube-system SUSPECT', 'ls /etc/kubernetes/manifests'],
  },
];

export const EXAMINE = {
  title: 'Examine the suspect',
  introduction: "Begin with kubectl. The other commands run on the suspect's node.",
  loginInOrrery: 'In Orrery, you log in to a node with `lab shell NODE`.',
  steps: EXAMINATIONS,
} as const;
