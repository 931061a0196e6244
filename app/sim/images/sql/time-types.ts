// Dates and times in ISO order. The server's time zone is UTC, as in the images.
import { parseTime, rfc3339 } from '../../../base/clock/index.ts';
import { rounded } from './decimal.ts';
import { notSimulated } from './error.ts';
import { invalidTime, invalidValue } from './refusals.ts';
import type { Dialect } from './schema.ts';
import type { SqlType } from './types.ts';

const MOMENT =
  /^(?:(\d{4})[-/](\d\d?)[-/](\d\d?))?[ T]?(?:(\d\d?):(\d\d)(?::(\d\d)(\.\d+)?)?)? ?(?:Z|UTC|([-+])(\d\d):?(\d\d)?)?$/;
/** What a real server may still understand. */
const OTHER_FORMAT = /\d|^(now|today|tomorrow|yesterday|epoch|allballs|[-+]?infinity)$/i;

const otherFormat = (): never => notSimulated('this format of a date or time', 'Write it as 2026-01-31 14:30:00.');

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
  if (name === undefined || (!isPostgres && !/^(date|datetime|timestamp)$/.test(type))) return undefined;
  const hasZone = name.endsWith('with time zone');
  const mysqlName = name === 'date' ? name : 'datetime';
  return {
    family: 'time',
    name: precision === undefined ? name : name.replace(' ', `(${precision}) `),
    accept(value, cell) {
      const parts = MOMENT.exec(value.trim()) ?? [];
      const [, year = '2000', month = '1', day = '1', hour = '0', minute = '00', second = '00', fraction = '0'] = parts;
      if (parts[isTimeOfDay ? 4 : 1] === undefined) {
        if (!OTHER_FORMAT.test(value.trim()))
          throw invalidValue(cell, value, name.replace(' without time zone', ''), mysqlName);
        otherFormat();
      }
      const isEdge = year < '1000' || year === '9999' || hour === '24' || second === '60';
      const hasZeroPart = Number(month) * Number(day) === 0;
      const hasOddZone = isPostgres
        ? Number(parts[9]) > 15
        : /[ZC]$/.test(value.trim()) ||
          (parts[8] && (dialect === 'mariadb' || name === 'date' || !/:\d\d[.\d]*[-+](0\d|1[0-3]):\d\d$/.test(value)));
      if (isTimeOfDay && /\dT/.test(value)) otherFormat();
      if (isEdge || hasOddZone || (hasZeroPart && dialect === 'mariadb')) otherFormat();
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
      const exact = `0${fraction.slice(0, dialect === 'mariadb' ? digits + 1 : undefined)}`;
      const [carry, decimals = ''] = rounded(exact, digits).split('.');
      const text = rfc3339(moment - offsetMs + Number(carry) * 1000).replace('T', ' ');
      if (isTimeOfDay && carry === '1') otherFormat();
      if (!isPostgres && type === 'timestamp' && (text < '1970-01-01 00:00:01' || text >= '2038-01-19 03:14:08')) {
        if (dialect === 'mariadb') otherFormat();
        throw invalidTime(cell, value, mysqlName);
      }
      const shown = isPostgres ? decimals.replace(/0+$/, '') : decimals;
      return `${text.slice(isTimeOfDay ? 11 : 0, 19)}${shown && `.${shown}`}${hasZone ? '+00' : ''}`;
    },
  };
}
