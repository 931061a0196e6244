// A company's network often has a proxy that signs every site with the company's own certificate.
import { existsSync, readFileSync } from 'node:fs';
import tls from 'node:tls';

const UNTRUSTED = /self.signed.cert|unable.to.(get|verify).*(cert|signature)/i;

/**
 * Gives a download what already works for the browser or for npm. The user's own variables win.
 * @param {NodeJS.ProcessEnv} environment
 * @returns {NodeJS.ProcessEnv}
 */
export function networkEnvironment(environment) {
  const defaults = {
    NODE_USE_SYSTEM_CA: '1',
    NODE_EXTRA_CA_CERTS: environment['npm_config_cafile'],
    HTTPS_PROXY: environment['https_proxy'] || environment['npm_config_https_proxy'] || environment['npm_config_proxy'],
    NO_PROXY: environment['no_proxy'] || environment['npm_config_noproxy'],
  };
  return { ...Object.fromEntries(Object.entries(defaults).filter(([, value]) => value)), ...environment };
}

/** The same for undici in this process, because Node.js reads its variables only at the start. */
export function agentOptions() {
  const { NODE_EXTRA_CA_CERTS: file, NODE_USE_SYSTEM_CA, ...proxy } = networkEnvironment(process.env);
  const added = [
    ...(NODE_USE_SYSTEM_CA === '1' ? tls.getCACertificates('system') : []),
    ...(file && existsSync(file) ? [readFileSync(file, 'utf8')] : []),
  ];
  const trust = added.length > 0 ? { ca: [...tls.getCACertificates('default'), ...added] } : {};
  return {
    httpsProxy: proxy['https_proxy'] ?? proxy['HTTPS_PROXY'],
    noProxy: proxy['no_proxy'] ?? proxy['NO_PROXY'],
    connect: trust,
    requestTls: trust,
    proxyTls: trust,
  };
}

/** @param {string} failure what a download reported */
export function downloadAdvice(failure) {
  return UNTRUSTED.test(failure)
    ? "The server's certificate is not trusted. If your network inspects TLS, set NODE_EXTRA_CA_CERTS to a PEM file with its root certificate, and run this again."
    : 'Check the network and run this again. Behind a proxy, set HTTPS_PROXY, and NODE_EXTRA_CA_CERTS if it inspects TLS.';
}
