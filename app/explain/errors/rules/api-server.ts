import { helpAtLine } from '../command/manifest-sources.ts';
import { faultIn } from '../command/targets.ts';
import { immutable } from './immutable.ts';
import { noConnection, stoppedComponent } from './no-connection.ts';
import { group, type Rules } from './rule.ts';
import { chosenServerLost, controlPlaneLost } from './unreachable.ts';

/** The API server refused, or did not answer. */
export const API_SERVER: Rules = group(
  { program: 'tool', mayBeIntended: true },
  {
    'unreadable-at-rest': {
      when: /no matching prefix found|no matching key was found|tried to read encrypted data/,
      say: 'The API server cannot decrypt what etcd holds. Its EncryptionConfiguration must still list the key that wrote the object, or identity for an unencrypted one.',
    },
    'unknown-authority': {
      when: /x509: certificate signed by unknown authority/,
      say: "The certificate authority in this kubeconfig did not sign the API server's certificate.",
      fix: 'kubectl config view --minify',
    },
    'no-connection': {
      when: /connection to the server .* was refused|Unable to connect to the server|cluster unreachable|couldn't get current server API group list|failed to download openapi.*(?:refused|EOF|timeout)/i,
      topic: 'connection-refused',
      say: noConnection,
    },
    'etcd-down': {
      when: /etcdserver: |Error from server \((?:Timeout|InternalError|ServiceUnavailable)\)|context deadline exceeded|Client\.Timeout exceeded|"https:\S+": (?:unexpected )?EOF/,
      say: (command) =>
        chosenServerLost(command) ??
        controlPlaneLost(command) ??
        stoppedComponent(command, ['etcd']) ??
        (command.output.includes('etcdserver') && 'The API server answers, but etcd behind it does not.'),
    },
    'no-metrics': {
      when: /Metrics API not available/,
      say: 'kubectl top needs metrics-server, and a minute until it has measured new Pods.',
      fix: 'kubectl get deployment metrics-server -n kube-system',
    },
    'not-measured': {
      when: /metrics not available (?:for pod ([^/]+)\/([^,]+)|yet)|podmetrics\S+ "([^/"]+)\/([^"]+)" not found/i,
      say: async (command, namespace, name = '') => ({
        explanation:
          'The Metrics API answers, but has no measurement yet. The first takes a minute, and a container that is not running has none.',
        cause: await faultIn(command, command.around.objects.get({ kind: 'Pod', namespace, name })),
      }),
    },
    immutable: {
      when: /(\w+)(?:\.[\w.]+)? "([^"]+)" is invalid:[^]*?([\w.[\]]+): (?:Invalid value|Forbidden): .*(?:is immutable|may not change|cannot change roleRef|updates to statefulset spec)/,
      topic: 'field-is-immutable',
      say: immutable,
    },
    'stale-copy': {
      when: /the object has been modified; please apply/,
      topic: 'conflict',
      say: (command) =>
        command.flag('filename', 'kustomize')
          ? helpAtLine(
              command,
              /^[ \t]+"?resourceVersion"?:/m,
              // An apply changes the resourceVersion, so a fresh export would work only once.
              command.verb === 'apply'
                ? 'This manifest has the resourceVersion of an object that has changed since. A new export would work only once. To keep the file, check with kubectl get that it lacks no newer change, which could be lost. Then remove metadata.resourceVersion and metadata.uid from it.'
                : 'This file is a copy of a stored object, which has changed since. Export it again and repeat your edit. Without its resourceVersion line, this file would overwrite the newer change.',
            )
          : 'Something else changed the object at the same time. Run the command again.',
    },
    'field-manager': {
      when: /Apply failed with \d+ conflicts?: conflicts? with "(.+?)"/,
      topic: 'conflict',
      say: '$1 manages a field that this file changes. Remove the field from the file, or take it over with --force-conflicts.',
    },
    'field-selector': {
      when: /field label not supported: (\S+)|"(\S+)" is not a known field selector/,
      topic: 'labels-and-selectors',
      say: 'Only a few fields can be selected, by their whole path, such as metadata.name and status.phase. $1 is not one. Labels are selected with -l.',
    },
    'patch-path': {
      when: /the server rejected our request due to an error in our request/,
      typed: /--type[= ]json/,
      say: 'An operation of the JSON patch cannot be applied. replace and remove need a path that exists, and add needs its parent.',
    },
    'patch-type': {
      when: /strategic-merge-patch\+json is not supported|request was in an unknown format/,
      say: 'Custom resources do not support the default, a strategic merge patch.',
      add: '--type=merge',
    },
    'verb-not-allowed': {
      when: /\(MethodNotAllowed\)/,
      say: 'This kind does not support that verb. The column VERBS lists those that it does.',
      fix: 'kubectl api-resources -o wide',
    },
  },
);
