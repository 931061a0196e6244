import { rfc3339Micro } from '../../../base/clock/index.ts';

export type Level = 'info' | 'warning' | 'error' | 'fatal' | 'panic';

/** A line may be formatted later, so the values must not change. An Error stands for its message. */
export type Fields = Readonly<Record<string, unknown>>;

export interface LogEntry {
  readonly level: Level;
  /** Where the real program writes this line: `leaderelection.go:272`. containerd names none. */
  readonly place: string;
  readonly message: string;
  /** Absent: the message is free text, which klog does not quote. */
  readonly fields?: Fields;
}

export interface Stamp {
  readonly at: number;
  readonly pid: number;
}

/** Without a stamp, the line has no time. */
export type LogFormat = (entry: LogEntry, stamp?: Stamp) => string;

const LETTERS = { info: 'I', warning: 'W', error: 'E', fatal: 'F', panic: 'F' };

function pairsOf(fields: Fields = {}): [string, unknown][] {
  return Object.entries(fields)
    .filter(([, value]) => value !== undefined)
    .map(([key, value]) => [key, value instanceof Error ? value.message : value]);
}

/** `I1125 07:00:00.000000     731 server.go:180] "Starting to listen" port=10250` models k8s.io/klog */
export const klog: LogFormat = ({ level, place, message, fields }, stamp) => {
  const pairs = pairsOf(fields).map(([key, value]) => ` ${key}=${JSON.stringify(value)}`);
  const text = `${place}] ${fields ? JSON.stringify(message) : message}${pairs.join('')}`;
  if (!stamp) return text;
  const time = rfc3339Micro(stamp.at);
  const day = `${time.slice(5, 7)}${time.slice(8, 10)}`;
  return `${LETTERS[level]}${day} ${time.slice(11, -1)} ${String(stamp.pid).padStart(7)} ${text}`;
};

/** etcd's `{"level":"info","ts":"…","caller":"embed/serve.go:138","msg":"…"}` models zap's JSON encoder */
export const zapJson: LogFormat = ({ level, place, message, fields }, stamp) => {
  const { logger, ...others } = Object.fromEntries(pairsOf(fields));
  const ts = stamp && rfc3339Micro(stamp.at);
  return JSON.stringify({
    level: level === 'warning' ? 'warn' : level,
    ts,
    logger,
    caller: place,
    msg: message,
    ...others,
  });
};

/** containerd's `time="…" level=info msg="…"` models logrus: TextFormatter */
export const logfmt: LogFormat = ({ level, message, fields }, stamp) => {
  const time: [string, unknown][] = stamp ? [['time', `${rfc3339Micro(stamp.at).slice(0, -1)}000Z`]] : [];
  return [...time, ['level', level], ['msg', message], ...pairsOf(fields)]
    .map(([key, value]) => `${key}=${/^[\w./@^+-]+$/.test(String(value)) ? value : JSON.stringify(value)}`)
    .join(' ');
};
