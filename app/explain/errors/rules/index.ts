import { ACCESS, ACCESS_WHILE_RUNNING } from './access.ts';
import { API_SERVER } from './api-server.ts';
import { APPLIED_TWICE } from './applied-twice.ts';
import { CALLS } from './calls.ts';
import { CONTAINER, OPEN_SESSION } from './container.ts';
import { EMPTY_LIST } from './empty-list.ts';
import { GIT } from './git.ts';
import { HABITS } from './habits.ts';
import { HELM } from './helm.ts';
import { HIDDEN_EVENTS } from './hidden-events.ts';
import { INVALID_OBJECT } from './invalid-object.ts';
import { KUBECTL } from './kubectl.ts';
import { LAB } from './lab.ts';
import { LAST_RESORT } from './last-resort.ts';
import { LEFT_OUT } from './left-out.ts';
import { MANIFEST_FILES } from './manifest.ts';
import { DOWNLOAD } from './no-connection.ts';
import { NOBODY_REFUSED, STILL_RUNNING } from './nobody.ts';
import { ETCD_JOIN, NODE, RUNNING_ON_NODE } from './node.ts';
import { FROM_OUTSIDE } from './outside.ts';
import { PATCHED_CONTAINER } from './patched-container.ts';
import { PROGRAMS } from './programs.ts';
import { REQUESTS } from './requests.ts';
import type { Rules } from './rule.ts';
import { SHELL } from './shell.ts';
import { UNREACHABLE } from './unreachable.ts';
import { ABANDONED_WAIT, WAITS } from './waits.ts';

/** A server's answer first, then by who refused, in the order in which a command meets them. The validator comes after. */
export const REFUSALS: Rules = {
  ...CALLS,
  ...ACCESS,
  ...LEFT_OUT,
  ...SHELL,
  ...NODE,
  ...ETCD_JOIN,
  ...GIT,
  ...PROGRAMS,
  ...FROM_OUTSIDE,
  ...LAB,
  ...HABITS,
  ...DOWNLOAD,
  ...HELM,
  ...KUBECTL,
  ...MANIFEST_FILES,
  ...UNREACHABLE,
  ...API_SERVER,
  ...WAITS,
  ...PATCHED_CONTAINER,
  ...INVALID_OBJECT,
  ...CONTAINER,
  ...REQUESTS,
};

/** For a command in which the validator finds no problem. */
export const OTHERWISE: Rules = {
  ...NOBODY_REFUSED,
  ...EMPTY_LIST,
  ...HIDDEN_EVENTS,
  ...ABANDONED_WAIT,
  ...LAST_RESORT,
  ...APPLIED_TWICE,
};

export const AFTER_INTERRUPT: Rules = { ...ACCESS_WHILE_RUNNING, ...ABANDONED_WAIT, ...FROM_OUTSIDE };

export const WHILE_RUNNING: Rules = { ...ACCESS_WHILE_RUNNING, ...RUNNING_ON_NODE, ...OPEN_SESSION, ...STILL_RUNNING };
