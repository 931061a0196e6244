import * as z from 'zod';
import { LAYER_NAMES, LEAD_PANES } from '../lab/view.ts';
import { EDIT_OUTCOMES, type EditorRequests } from './editor.ts';
import { SHELL_NAMES, type TerminalRequests } from './terminals.ts';

const WORKSPACE = '[a-z0-9][a-z0-9-]{0,62}';
const NAME = '[a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?';
const PLACE = `node/${NAME}|pod/${NAME}/${NAME}/${NAME}`;

const workspace = z.string().regex(new RegExp(`^${WORKSPACE}$`));
const path = z.string().min(1).max(4_096);
const folder = { workspace, folder: path.optional() };
/** As `terminalId` makes it. */
const id = z.string().regex(new RegExp(`^${WORKSPACE}(~[0-9a-f]{8})?(\\+\\d{1,3}|@(${PLACE}))?$`));
const number = z.number().int().min(1).max(999);
const size = { columns: z.number().int().min(2).max(1_000), rows: z.number().int().min(1).max(1_000) };
const content = { text: z.string().max(50_000_000), version: z.string().max(64).optional() };

export const terminalLayout = z.strictObject({
  tabs: z.array(z.array(number).min(1)).max(999),
  active: number,
  view: z.string().max(64).optional(),
  overlays: z.array(z.enum(LAYER_NAMES)).max(LAYER_NAMES.length).optional(),
});

export const editorSession = z.strictObject({
  files: z.array(z.strictObject({ path, draft: z.strictObject(content).optional() })),
  active: path.optional(),
  isEditWaiting: z.boolean().optional(),
  folder: path.optional(),
});

export const terminalSettings = {
  shell: z.enum(['auto', ...SHELL_NAMES]).optional(),
  skipStartupFiles: z.boolean().optional(),
  explainErrors: z.boolean().optional(),
  pinnedPane: z.enum([...LEAD_PANES, 'none']).optional(),
  editor: z.enum(['builtin', 'vim', 'system']).optional(),
};

export const terminalValidators: Record<keyof TerminalRequests | keyof EditorRequests, z.ZodType> = {
  'terminal:open': z.strictObject({
    ...folder,
    ...size,
    cluster: z
      .string()
      .max(500)
      .regex(/^(sim|kind\/[a-z0-9][a-z0-9.-]{0,48}|context\/.+)$/)
      .optional(),
    place: z
      .string()
      .regex(new RegExp(`^(${PLACE})$`))
      .optional(),
    examConditions: z.boolean().optional(),
    number: number.optional(),
    shell: z.enum(SHELL_NAMES).optional(),
    skipStartupFiles: z.boolean().optional(),
  }),
  'terminal:write': z.strictObject({ id, data: z.string().max(1_000_000) }),
  'terminal:drawn': z.strictObject({ id, count: z.number().int().min(0) }),
  'terminal:resize': z.strictObject({ id, ...size }),
  'terminal:close': z.strictObject({ id }),
  'terminal:leave': z.undefined(),
  'terminal:forget': z.strictObject({ workspace }),
  'terminal:layout': z.strictObject({ workspace }),
  'terminal:saveLayout': z.strictObject({ workspace, layout: terminalLayout }),
  'terminal:shells': z.undefined(),
  'terminal:files:list': z.strictObject(folder),
  'terminal:files:read': z.strictObject({ ...folder, path }),
  'terminal:files:write': z.strictObject({ ...folder, path, ...content, toLf: z.boolean().optional() }),
  'terminal:files:rename': z.strictObject({ ...folder, path, to: path }),
  'terminal:files:delete': z.strictObject({ ...folder, path }),
  'terminal:files:restore': z.strictObject({ ...folder, path }),
  'terminal:editor:session': z.strictObject({ workspace }),
  'terminal:editor:saveSession': z.strictObject({ workspace, session: editorSession }),
  'terminal:editor:requests': z.undefined(),
  'terminal:editor:answer': z.strictObject({
    id: z.number().int(),
    outcome: z.enum(EDIT_OUTCOMES),
    message: z.string().max(10_000).optional(),
  }),
};
