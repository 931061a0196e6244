import type { Program } from '../../../linux/processes/process.ts';
import { curl } from './curl.ts';
import { dig, getent, host } from './dig.ts';
import { httpd } from './httpd.ts';
import { nc, telnet } from './netcat.ts';
import { bindNslookup, busyboxNslookup } from './nslookup.ts';
import { interfaceTools } from './interfaces.ts';
import { observed } from './observed.ts';
import { ping } from './ping.ts';
import { netstat, ss } from './sockets.ts';
import { traceroute } from './traceroute.ts';
import { wget } from './wget.ts';
import { onlyOptions } from '../options.ts';

const NSLOOKUP_OPTIONS = /^-(type|t|q|query|querytype|timeout|retry)=/;

/** Applets of busybox. */
export const busyboxNetworkTools: Readonly<Record<string, Program>> = {
  wget: observed(wget),
  nslookup: observed(onlyOptions(NSLOOKUP_OPTIONS, busyboxNslookup)),
  nc: observed(nc),
  telnet: observed(onlyOptions(/^-4$/, telnet)),
  ping: observed(ping),
  netstat,
  httpd,
  traceroute: observed(traceroute),
  ...interfaceTools,
};

/** What a slim Debian image has. */
export const debianNetworkTools: Readonly<Record<string, Program>> = { getent };

/** What images for debugging bring besides. */
export const debuggingNetworkTools: Readonly<Record<string, Program>> = {
  wget: observed(wget),
  nc: observed(nc),
  telnet: observed(onlyOptions(/^-4$/, telnet)),
  ping: observed(ping),
  netstat,
  curl: observed(curl),
  getent,
  ss,
  dig: observed(dig),
  host: observed(host),
  nslookup: observed(onlyOptions(NSLOOKUP_OPTIONS, bindNslookup)),
  traceroute: observed(traceroute),
  ...interfaceTools,
};
