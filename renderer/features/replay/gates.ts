// The way of a request through the API server's gates, as data.
import type { JourneySummary, JourneyView } from '../../../app/contracts/explain/journey.ts';
import type { Passage } from '../../../app/contracts/explain/passage.ts';
import type { Refusal } from '../../../app/contracts/explain/refusal.ts';
import { GATES, type GateName } from '../../../app/contracts/trace/gates.ts';
import type { Picture } from './picture.svelte.ts';

export interface DrawnGate {
  readonly name: GateName;
  readonly title: string;
  /** `ahead`: the request is still on its way to the API server. */
  readonly state: 'passed' | 'stopped' | 'unreached' | 'skipped' | 'ahead';
  readonly caption: string;
  readonly hasWarned?: boolean;
}

export interface GateScene {
  readonly sender: string;
  /** What the sender got back: `403 Forbidden`. Empty while the request is on its way. */
  readonly answer: string;
  readonly isFailure: boolean;
  /** Set if the request is not of the change that the bar offers to replay. */
  readonly sentence?: string;
  readonly gates: readonly DrawnGate[];
}

interface GateInput {
  readonly picture: Pick<Picture, 'mode' | 'beat' | 'story'>;
  readonly journey: (Pick<JourneyView, 'id' | 'beats'> & Partial<Pick<JourneyView, 'effect'>>) | undefined;
  /** Newest first. */
  readonly commands: readonly Pick<JourneySummary, 'id' | 'effect' | 'passage'>[];
}

export const TITLES: Readonly<Record<GateName, string>> = {
  authentication: 'Authentication',
  authorization: 'Authorization',
  admission: 'Admission',
};
const STATUSES: Readonly<Record<number, string>> = {
  101: 'Switching Protocols',
  200: 'OK',
  201: 'Created',
  202: 'Accepted',
  400: 'Bad Request',
  401: 'Unauthorized',
  403: 'Forbidden',
  404: 'Not Found',
  409: 'Conflict',
  422: 'Invalid',
};

/**
 * The live picture is about the newest command only. Its success is drawn if access is in question: it follows a
 * refusal, got a warning, or was sent as another user than the administrator.
 */
export function gateScene({ picture, journey, commands }: GateInput): GateScene | undefined {
  if (picture.mode === 'past') return undefined;
  if (picture.mode === 'live' && !picture.beat && !picture.story) {
    const [newest, previous] = commands.filter(({ effect }) => effect !== 'unprompted');
    const refusal = journey && journey.id === newest?.id ? standingRefusal(journey) : undefined;
    const passage = newest?.passage;
    if (refusal && !passage?.refusal) return stoppedScene(refusal);
    // The administrator's success says nothing about another user's refusal.
    const before = previous?.passage;
    const overcomes = before?.refusal && (before.refusal.gate === 'authentication' || before.user === passage?.user);
    const isInQuestion = passage && (passage.refusal || passage.warning || !passage.isAdmin || overcomes);
    if (!isInQuestion) return undefined;
    const isLater = journey !== undefined && (journey.id !== newest.id || journey.effect === 'read');
    return { ...passageScene(passage), ...(isLater && { sentence: `Your latest request was ${passage.request}.` }) };
  }
  const [frame, next] = picture.story?.frames.slice(picture.story.index) ?? [];
  const refusal = picture.beat?.refusal ?? frame?.refusal;
  if (refusal) return stoppedScene(refusal);
  return frame?.act === 'request' && next?.refusal ? approachScene(next.refusal) : undefined;
}

/** A controller tries again, so its refusal stands only until something else happens. */
function standingRefusal({ beats }: Pick<JourneyView, 'beats'>): Refusal | undefined {
  const stands = ({ cause }: JourneyView['beats'][number], index: number): boolean =>
    cause === 'kube-apiserver' || beats.slice(index).every(({ failed }) => failed);
  return beats.findLast((beat, index) => beat.refusal && stands(beat, index))?.refusal;
}

const answerOf = (code: number): string => `${code} ${STATUSES[code] ?? (code < 400 ? '' : 'Error')}`.trim();

export function passageScene(passage: Passage): GateScene {
  const { refusal, sender, user, permission, isRead, isQuestion, code, warning } = passage;
  if (refusal) return stoppedScene(refusal);
  const isFailure = code >= 400;
  const allowed = permission ? `allowed by ${permission.source}` : 'allowed';
  const admitted = warning ? { caption: 'admitted with a warning', hasWarned: true } : { caption: 'admitted' };
  const verdicts: Record<GateName, Pick<DrawnGate, 'state' | 'caption' | 'hasWarned'>> = {
    authentication: { state: 'passed', caption: user },
    authorization: { state: 'passed', caption: isQuestion ? 'may ask; the answer is in the terminal' : allowed },
    // An invalid or missing object can end a request before admission, or between its two phases.
    admission:
      isRead || isFailure
        ? { state: 'skipped', caption: isRead ? 'reads skip it' : 'no verdict known' }
        : { state: 'passed', ...admitted },
  };
  const gates = GATES.map((name): DrawnGate => ({ name, title: TITLES[name], ...verdicts[name] }));
  return { sender, answer: answerOf(code), isFailure, gates };
}

function stoppedScene({ gate, sender, user = '', plugin, reason, code }: Refusal): GateScene {
  const stop = GATES.indexOf(gate);
  const gates = GATES.map((name, index): DrawnGate => {
    const title = TITLES[name];
    if (index > stop) return { name, title, state: 'unreached', caption: 'not reached' };
    if (index < stop) return { name, title, state: 'passed', caption: name === 'authentication' ? user : 'allowed' };
    return { name, title: plugin ? `${title}: ${plugin}` : title, state: 'stopped', caption: reason };
  });
  return { sender, answer: answerOf(code), isFailure: true, gates };
}

export function approachScene({ sender }: Pick<Refusal, 'sender'>): GateScene {
  const gates = GATES.map((name): DrawnGate => ({ name, title: TITLES[name], state: 'ahead', caption: '' }));
  return { sender, answer: '', isFailure: false, gates };
}
