// What of a recording may be committed: the facts, without Kubernetes' prose and without credentials.

const SIGNED_TOKEN = /eyJ[\w-]+\.eyJ[\w-]+\.[\w-]+/g;
const PRIVATE_KEY = /-----BEGIN [A-Z ]*PRIVATE KEY-----/;
const BASE64_PEM = /LS0tLS1CRUdJTi[A-Za-z0-9+/=]+/g;
const DESCRIPTION = /"description": ?"/;

/** @param {string} json */
function withoutProse(json) {
  if (!DESCRIPTION.test(json)) return json;
  // A schema's field that is named `description` is an object, and stays.
  return JSON.stringify(JSON.parse(json), (key, value) =>
    key === 'description' && typeof value === 'string' ? undefined : value,
  );
}

/** @param {string} name below `kubernetes/`, with slashes @param {string} text @throws if it holds a private key */
export function factsOnly(name, text) {
  const decoded = (text.match(BASE64_PEM) ?? []).map((pem) => Buffer.from(pem, 'base64').toString());
  if ([text, ...decoded].some((one) => PRIVATE_KEY.test(one))) throw new Error(`${name} holds a private key.`);
  const redacted = text.replaceAll(SIGNED_TOKEN, '<token>');
  // There, a description is the value of a stored object, which the simulator must serve too.
  if (name.startsWith('bootstrap/')) return redacted;
  return name.endsWith('.jsonl') ? redacted.split('\n').map(withoutProse).join('\n') : withoutProse(redacted);
}
