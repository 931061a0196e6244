// Seeded statements over the grammar that the servers accept, in rounds that each make two new tables. For tests.
import { SeededRandom } from '../../../../base/clock/index.ts';
import { Dice, type Field, type Kind } from './expressions.ts';

export interface Generated {
  readonly sql: string;
  /** Otherwise SQL leaves the order of its rows open. */
  readonly isOrdered: boolean;
}

const ROUND = 60;
export const NEW_ROUND = 'drop table if exists b, a';

/** The types of both servers, those of PostgreSQL, and those of MySQL. */
const TYPES: Readonly<Record<Kind, readonly [string, string, string]>> = {
  integer: ['int | integer | bigint | smallint', 'int4 | int8', 'tinyint | int unsigned | bigint unsigned | int(11)'],
  decimal: ['numeric(5,2) | decimal(10,3) | decimal | numeric(25,1)', 'numeric', 'decimal(6,2) unsigned'],
  float: ['float | real | double precision', 'float4', 'double'],
  text: ['varchar(20) | varchar(20) | varchar(4) | text | char(5)', 'text | varchar', "enum('b','a','Bob','10')"],
  boolean: ['boolean', 'bool', 'bool'],
  time: ['date | timestamp', 'timestamptz | timestamp(1) | time', 'datetime | datetime(3)'],
  uuid: ['uuid', 'uuid', 'char(36)'],
  json: ['json', 'jsonb', 'json'],
};
const COLUMNS: readonly Field[] = [
  { name: 'n', kind: 'integer' },
  { name: 'name', kind: 'text' },
  { name: 'price', kind: 'decimal' },
  { name: 'Note', kind: 'text' },
  { name: 'qty', kind: 'integer' },
  { name: 'f', kind: 'float' },
  { name: 'ok', kind: 'boolean' },
  { name: 'at', kind: 'time' },
];
const ID: Field = { name: 'id', kind: 'integer' };
const PARENT: Field = { name: 'a_id', kind: 'integer' };

/** Valid SQL beyond our grammar, and common mistakes. */
const ODD = `
select id, case when id > 1 then 'x' else 'y' end from a | select a.id from a right join b on a.id = b.a_id
select a.id from a cross join b | select id from a union select id from b | select a.* from a | select id from a, b
select id from a where id in (select a_id from b) | select id from a order by id desc nulls last | select 1 from a, a
select id from a join b using (id) | select cast(id as char) from a | select date '2024-01-01' | select 0x1F
select id from a order by id limit 1, 2 | select id from a limit -1 | select * from A | select A.id from a | select a from a
select * from nope | select * from nope.a | drop table nope | drop table if exists nope | truncate nope | selec 1
select * form a | select id from a where | insert into a (nope) values (1) | update a set nope = 1 | select "id" from a
select id as Total, id "X y" from a | select id from a where count(*) > 1 | select count(count(*)) from a
alter table a drop column nope | alter table if exists a add x int | alter table a drop column if exists x
create table user (id int); drop table user | create table a (id int) | create table if not exists a (id int) | select id from a x where a.id = 1
select id + interval '1' day from a | select extract(year from now()) > 0 | select substring('abc' from 2) | select 'a' 'b'
select id from a where id is true | select 1 where false | select count(*), id from a | select id from a order by 9
insert into a (id) values (1) on conflict do nothing | insert into a (id, id) values (1, 2) | select 1 limit 0
delete from b where a_id not in (1, null) | select id /* ; */ from a | select sum(id), count(*) from a having count(*) > 1
select id from a group by id having id > 1 | select id total from a where total > 1 | select 1 = 1 = 1 | select ''''
begin; delete from b; rollback; select count(*) from b | select id from a order by 'id' | update a set id = id + 1`
  .trim()
  .split(/\n| \| /);

class Round {
  readonly #dice: Dice;
  readonly #tables: Readonly<Record<'a' | 'b', Field[]>>;
  readonly #counts: boolean;
  #lastId = 0;

  constructor(dice: Dice) {
    this.#dice = dice;
    const columns = (): Field[] => [
      ...COLUMNS.filter(() => dice.chance(0.65)),
      ...(dice.chance(0.15)
        ? [
            dice.pick<Field>([
              { name: 'u', kind: 'uuid' },
              { name: 'j', kind: 'json' },
            ]),
          ]
        : []),
    ];
    this.#tables = { a: [ID, ...columns()], b: [ID, PARENT, ...columns()] };
    this.#counts = dice.chance(0.5);
  }

  statements(): Generated[] {
    const dice = this.#dice;
    const all = [NEW_ROUND, this.#create('a'), this.#create('b')].map(unordered);
    for (const table of ['a', 'b'] as const)
      if (dice.chance(0.85)) for (let count = 0; count < 4; count++) all.push(unordered(this.#insert(table, 0.02)));
    while (all.length < ROUND) {
      const table = dice.pick(['a', 'b'] as const);
      if (dice.chance(0.06)) all.push(unordered(dice.pick(ODD)));
      else if (dice.chance(0.8)) all.push(this.#select());
      else all.push(unordered(this.#change(table)), unordered(`select * from ${table}`));
    }
    return all;
  }

  #column({ name, kind }: Field): string {
    const dice = this.#dice;
    const [common, postgres, mysql] = TYPES[kind];
    const type = dice.word(dice.chance(0.65) && kind !== 'uuid' ? common : dice.isPostgres ? postgres : mysql);
    const isRefusedByMysql = /^(text|json|enum)/.test(type);
    const rules = [
      dice.maybe(0.06, () => ' not null'),
      dice.maybe(isRefusedByMysql ? 0.01 : 0.12, () => ` default ${dice.literal(kind, 0.02)}`),
      dice.maybe(isRefusedByMysql ? 0.01 : 0.04, () => ' unique'),
      dice.maybe(kind === 'json' ? 0 : 0.05, () => ` check (${name} ${dice.word('<> | >=')} ${dice.literal(kind, 0)})`),
    ];
    return `${name} ${type}${rules.join('')}`;
  }

  #create(table: 'a' | 'b'): string {
    const dice = this.#dice;
    const counter = dice.isPostgres
      ? dice.word('serial | bigserial | int generated by default as identity')
      : 'int auto_increment';
    const items = this.#tables[table].map((field) => {
      if (field === ID) return `id ${this.#counts ? counter : 'int'} primary key`;
      return field === PARENT ? 'a_id int' : this.#column(field);
    });
    const action = (event: string): string =>
      dice.maybe(0.5, () => ` on ${event} ${dice.word('cascade | set null | restrict')}`);
    if (table === 'b' && dice.chance(0.4))
      items.push(`foreign key (a_id) references a (id)${action('delete')}${action('update')}`);
    return `create table ${table} (${items.join(', ')})`;
  }

  #insert(table: 'a' | 'b', oddity: number): string {
    const dice = this.#dice;
    const fields = this.#tables[table].filter((field) =>
      field === ID ? !this.#counts || dice.chance(0.15) : dice.chance(0.9),
    );
    const value = (field: Field): string => {
      if (field === ID) return dice.chance(oddity) ? dice.literal('integer') : String((++this.#lastId * 3) % 31);
      if (field === PARENT) return dice.word('1 | 2 | 3 | 3 | 6 | null');
      if (dice.chance(0.03)) return 'default';
      return dice.chance(oddity / 2) ? dice.expression(field.kind, [], 1) : dice.literal(field.kind, oddity);
    };
    const rows = dice.several(3, () => `(${fields.map(value).join(', ')})`);
    const returning = dice.maybe(
      dice.isPostgres ? 0.15 : 0,
      () => ` returning ${dice.word('* | id | id + 1 as next')}`,
    );
    return `insert into ${table} (${fields.map(({ name }) => name).join(', ')}) values ${rows.join(', ')}${returning}`;
  }

  #where(fields: readonly Field[], share: number): string {
    return this.#dice.maybe(
      share,
      () => ` where ${this.#dice.expression('boolean', fields, this.#dice.pick([1, 2, 2, 3]))}`,
    );
  }

  #change(table: 'a' | 'b'): string {
    const dice = this.#dice;
    const fields = this.#tables[table];
    const field = dice.pick(fields);
    const assignment = ({ name, kind }: Field): string =>
      `${name} = ${dice.chance(0.05) ? 'default' : dice.expression(kind, fields, 1)}`;
    const update = (): string =>
      `update ${table} set ${[...new Set([field, dice.pick(fields)])].map(assignment).join(', ')}${this.#where(fields, 0.7)}`;
    const insert = (): string => this.#insert(table, 0.15);
    const alter = (): string => {
      const added = { name: `x${fields.length}`, kind: dice.kind() };
      return dice.pick([
        () => `add column ${this.#column(added)}`,
        () => `add unique (${field.name})`,
        () => `add check (${dice.expression('boolean', [field], 1)})`,
        () => `drop column ${fields.length > 3 ? fields.pop()!.name : 'nope'}`,
      ])();
    };
    return dice.pick([
      insert,
      insert,
      insert,
      update,
      update,
      update,
      () => `delete from ${table}${this.#where(fields, 0.95)}`,
      () =>
        `insert into ${table} (id, ${field.name}) select id + 40, ${dice.expression(field.kind, fields, 1)} from ${table} order by id`,
      () => (dice.chance(0.15) ? `truncate ${table}` : `alter table ${table} ${alter()}`),
    ])();
  }

  /** `ids` make an order total. */
  #from(): { from: string; fields: Field[]; ids: string[] } {
    const dice = this.#dice;
    if (dice.chance(0.65)) {
      const table = dice.pick(['a', 'b'] as const);
      return { from: ` from ${table}`, fields: this.#tables[table], ids: [`${table}.id`] };
    }
    const [left, right] = dice.pick([
      ['a', 'b'],
      ['a', 'b'],
      ['b', 'a'],
      ['a', 'a'],
    ] as const);
    const under = (alias: string, table: 'a' | 'b'): Field[] =>
      this.#tables[table].map(({ name, kind }) => ({ name: `${alias}.${name}`, kind }));
    const fields = [...under('x', left), ...under('y', right)];
    const key = left === right ? 'x.id < y.id' : left === 'a' ? 'x.id = y.a_id' : 'y.id = x.a_id';
    const other = (): string => dice.expression('boolean', fields, 1);
    const on = dice.chance(0.2) ? other() : `${key}${dice.maybe(0.2, () => ` and ${other()}`)}`;
    const join = dice.chance(0.1)
      ? `, ${right} y`
      : ` ${dice.word('join | inner join | left join | LEFT OUTER JOIN')} ${right} as y on ${on}`;
    return { from: ` from ${left} x${join}`, fields, ids: ['x.id', 'y.id'] };
  }

  #aggregate(fields: readonly Field[]): string {
    const dice = this.#dice;
    const number = (): string =>
      dice.expression(dice.pick<Kind>(['integer', 'integer', 'decimal', 'float']), fields, dice.pick([0, 0, 1]));
    const distinct = dice.maybe(0.15, () => 'distinct ');
    return dice.pick([
      () => dice.word('count(*) | COUNT(*) | count(*) + 1'),
      () => `count(${distinct}${dice.pick(fields).name})`,
      () => `${dice.word('min | max')}(${dice.expression(dice.kind(), fields, dice.pick([0, 0, 1]))})`,
      () => `${dice.word('sum | avg')}(${distinct}${number()})`,
      () =>
        dice.pick([
          `round(avg(${number()}), 2)`,
          `coalesce(sum(${number()}), 0)`,
          `sum(${number()}) / count(*)`,
          `avg(${number()}) * 3`,
        ]),
    ])();
  }

  #select(): Generated {
    const dice = this.#dice;
    if (dice.chance(0.15)) return unordered(`select ${dice.expression(dice.kind(), [], dice.pick([1, 2, 3]))}`);
    const { from, fields, ids } = this.#from();
    const value = (): string => (dice.chance(0.5) ? dice.pick(fields).name : dice.expression(dice.kind(), fields, 2));
    const source = `${from}${this.#where(fields, 0.5)}`;
    const direction = (): string => dice.word(' |  asc |  desc |  DESC');
    if (dice.chance(0.15))
      return unordered(`select ${dice.several(2, () => this.#aggregate(fields)).join(', ')}${source}`);
    if (dice.chance(0.25)) {
      const key = value();
      const groupBy = dice.pick([key, key, '1', 'k', ids[0]!]);
      const having = dice.maybe(
        0.3,
        () =>
          ` having ${dice.chance(0.2) ? 'total' : this.#aggregate(fields)} ${dice.word('> | <= | =')} ${dice.word('1 | 2 | 2.5')}`,
      );
      const order = dice.maybe(
        groupBy === ids[0] ? 0 : 0.6,
        () => ` order by ${dice.word(' | total desc,  | count(*), ')}k${direction()}`,
      );
      return {
        sql: `select ${key} as k, ${this.#aggregate(fields)} total${source} group by ${groupBy}${having}${order}`,
        isOrdered: order !== '',
      };
    }
    if (dice.chance(0.12))
      return { sql: `select distinct ${value()}${source} order by 1${direction()}`, isOrdered: true };
    const list = dice.chance(0.1)
      ? '*'
      : dice.several(3, (index) => `${value()}${dice.maybe(0.2, () => ` as c${index}`)}`).join(', ');
    if (dice.chance(0.4)) return unordered(`select ${list}${source}`);
    const keys = dice.several(2, () => `${dice.chance(0.2) ? '1' : value()}${direction()}`);
    const limit = dice.maybe(
      0.3,
      () => ` limit ${dice.word('0 | 1 | 2 | 5')}${dice.maybe(0.4, () => ` offset ${dice.word('1 | 3')}`)}`,
    );
    return { sql: `select ${list}${source} order by ${[...keys, ...ids].join(', ')}${limit}`, isOrdered: true };
  }
}

const unordered = (sql: string): Generated => ({ sql, isOrdered: false });

export function generate(seed: number, count: number, isPostgres: boolean): Generated[] {
  const dice = new Dice(new SeededRandom(seed), isPostgres);
  const all: Generated[] = [];
  while (all.length < count) all.push(...new Round(dice).statements());
  return all.slice(0, count);
}
