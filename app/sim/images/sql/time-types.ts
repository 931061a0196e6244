// Dates and times in ISO order. The server's time zone is UTC, as in the images.
import { parseTime, rfc3339 } from '../../../base/clock/index.ts';
import { NotSimulatedError } from '../../linux/processes/not-simulated.ts';
import { invalidTime, invalidValue } from './refusals.ts';
import type { Dialect } from './schema.ts';
import type { SqlType } from './types.ts';

const MOMENT =
  /^(?:(\d{4})[-/](\d\d?)[-/](\d\d?))?[ T]?(?:(\d\d?):(\d\d)(?::(\d\d)(\.\d+)?)?)? ?(?:Z|UTC|([-+])(\d\d):?(\d\d)?)?$/;
/** What a real server may still understand. */
const OTHER_FORMAT = /\d|^(now|today|tomorrow|yesterday|epoch|-?infinity)$/i;

const NAMES: readonly (readonly [written: RegExp, name: string])[] = [
  [/^date$/, 'date'],
  [/^time( without time zone)?$/, 'time without time zone'],
  [/^(datetime|timestamp( without time zone)?)$/, 'timestamp without time zone'],
  [/^timestamp(tz| with time zone)$/, 'timestamp with time zone'],
];

/** @param precision the decimals of a second */
export function timeType(type: string, precision: number | undefined, dialect: Dialect): SqlType | undefined {
  const name = NAMES.find(([pattern]) => pattern.test(type))?.[1];
  const isPostgres = dialect === 'postgres';
  const isTimeOfDay = name?.startsWith('time ');
  // MySQL's TIME is a duration.
  if (name === undefined || (isTimeOfDay && !isPostgres)) return undefined;
  const hasZone = name.endsWith('with time zone');
  const mysqlName = name === 'date' ? name : 'datetime';
  return {
    family: 'time',
    name: precision === undefined ? name : name.replace(' ', `(${precision}) `),
    accept(value, cell) {
      const parts = MOMENT.exec(value.trim()) ?? [];
      const [, year = '2000', month = '1', day = '1', hour = '0', minute = '00', second = '00', fraction = '0'] = parts;
      if (parts[isTimeOfDay ? 4 : 1] === undefined) {
        if (!OTHER_FORMAT.test(value))
          throw invalidValue(cell, value, name.replace(' without time zone', ''), mysqlName);
        throw new NotSimulatedError('syntax', 'this format of a date or time', 'Write it as 2026-01-31 14:30:00.');
      }
      const two = (part: string): string => part.padStart(2, '0');
      const written = `${year}-${two(month)}-${two(day)}T${two(hour)}:${minute}:${second}Z`;
      const moment = parseTime(written);
      const isReal = !Number.isNaN(moment) && rfc3339(moment) === written;
      if (!isReal) throw invalidTime(cell, value, mysqlName);
      if (name === 'date') return written.slice(0, 10);
      const [sign, hours, minutes = '0'] = parts.slice(8);
      const offsetMs = sign && (hasZone || !isPostgres) ? Number(`${sign}60000`) * (60 * +hours! + +minutes) : 0;
      const digits = Math.min(6, precision ?? (isPostgres ? 6 : 0));
      // MariaDB cuts decimals off, and the others round them.
      const [carry, decimals = ''] = Number(dialect === 'mariadb' ? `0${fraction.slice(0, digits + 1)}` : fraction)
        .toFixed(digits)
        .split('.');
      const text = rfc3339(moment - offsetMs + Number(carry) * 1000).replace('T', ' ');
      const shown = isPostgres ? decimals.replace(/0+$/, '') : decimals;
      return `${text.slice(isTimeOfDay ? 11 : 0, 19)}${shown && `.${shown}`}${hasZone ? '+00' : ''}`;
    },
  };
}
