import type { Rules } from './rule.ts';

/** The add-ons of the CKS that are not simulated, by their API groups, kubectl's names for their kinds, and their tools. */
const ADD_ONS: Readonly<Record<string, RegExp>> = {
  Istio: /istio|^(peerauthentication|authorizationpolic|destinationrule|virtualservice)/i,
  Cilium: /cilium|^(cc?np|hubble)$/i,
  Gatekeeper: /gatekeeper|^(constraint|gator$)/i,
};

function nameTheLimit(_: unknown, word: string): string | undefined {
  const addOn = Object.keys(ADD_ONS).find((name) => ADD_ONS[name]!.test(word));
  return (
    addOn && `This cluster has no ${addOn}. It is not simulated, so practise it on a real cluster where you install it.`
  );
}

/** "Install its CRD first" would lead to objects that nothing obeys. */
export const LEFT_OUT: Rules = {
  'left-out-add-on': {
    when: /no matches for kind "\w+" in version "(\S+)\/|doesn't have a resource type "(\S+)"|(\w+): command not found/,
    say: nameTheLimit,
  },
  'no-flux': {
    when: /no matches for kind "(\w+)" in version "\w+\.toolkit\.fluxcd\.io/,
    say: ({ around }, kind) =>
      around.kinds.length > 0 &&
      !around.kinds.some(({ group }) => group.endsWith('.fluxcd.io')) &&
      `This ${kind} is a custom resource of Flux, whose CRDs are not installed in this cluster. The chapter "Let Git drive" has the flux add-on.`,
  },
};
