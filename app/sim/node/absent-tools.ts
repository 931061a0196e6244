import { reportNotSimulated } from '../linux/processes/not-simulated.ts';
import type { Program } from '../linux/processes/process.ts';

const COMMAND_NOT_FOUND = 127;

/** What to do instead. It must also work in a task or an exam, where there is no kind cluster. */
const REMEDIES: Readonly<Record<string, string>> = {
  ctr: 'Use crictl.',
  docker: 'Build images with lab image or podman, and list containers with crictl.',
  dockerd: 'Nodes run containerd. Practise securing the Docker daemon on a virtual machine.',
  istioctl: 'Neither is Istio. Practise it on a real cluster.',
  cilium: 'Neither are its policies. Use NetworkPolicies, or practise it on a real cluster.',
  gator: 'Neither is Gatekeeper. Use a ValidatingAdmissionPolicy.',
  runc: 'Use crictl.',
  nano: 'Use vim.',
  man: 'Add --help to the command.',
  tmux: 'Open another terminal tab.',
  shutdown: 'A node has only reboot.',
  hostnamectl: 'Use hostname to read the name, which cannot be changed here.',
  whereis: 'Use which.',
  strace: 'Simulated programs make no real system calls. falco shows what they run, open and connect to.',
  'aa-complain': 'Use apparmor_parser -r -C FILE.',
  'aa-enforce': 'Use apparmor_parser -r FILE.',
  'aa-genprof': 'Load the profile in complain mode, and read journalctl -k.',
  logger: 'What a unit prints goes to the journal.',
  dmesg: 'Use journalctl -k.',
  syft: 'Use bom or trivy.',
  grype: 'Use trivy.',
  sysdig: 'Use falco.',
  ufw: 'A node has no firewall. Stop the service that listens on the port.',
  visudo: 'A node has only root logins. Practise Linux accounts on a virtual machine.',
  deluser: 'Edit /etc/passwd and /etc/group.',
  cosign: 'Simulated images have no signatures. Pin an image by its digest.',
  kubesec: 'Use kubectl apply --dry-run=server in a namespace with a Pod Security level.',
  'kube-linter': 'Use kubectl apply --dry-run=server in a namespace with a Pod Security level.',
  ipvsadm: 'kube-proxy uses iptables here, so there are no IPVS tables.',
};

/** Tools that a real node has: "command not found" would blame the learner. */
export const absentTools: Readonly<Record<string, Program>> = Object.fromEntries(
  Object.entries(REMEDIES).map(([name, remedy]): [string, Program] => [
    name,
    (process) => {
      process.error(`${name}: ${reportNotSimulated(process, { kind: 'tool', what: `the command ${name}`, remedy })}\n`);
      return COMMAND_NOT_FOUND;
    },
  ]),
);
