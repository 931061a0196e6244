// Green means that Orrery has nothing to warn of. Every view takes an object's tone from here.
import type { Diagnosis, DiagnosisNote, DiagnosisTone } from '../contracts/explain/diagnosis.ts';

export const isWarning = ({ level }: DiagnosisNote): boolean => level === 'warning';

export function toneOf({ verdict, notes }: Pick<Diagnosis, 'verdict' | 'notes'>): DiagnosisTone {
  if (verdict === 'healthy') return notes.some(isWarning) ? 'warning' : 'good';
  // A failure is no smaller because its cause is unknown.
  return verdict === 'waiting' ? 'waiting' : 'bad';
}

/** Whether Why has a fault or a warning to tell. */
export const isAlarming = (tone: DiagnosisTone | 'past'): tone is 'warning' | 'bad' =>
  tone === 'warning' || tone === 'bad';
