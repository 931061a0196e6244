import { rivalWriters } from '../causes/rival-writers.ts';
import { captioned, resultOf, type Analyzer } from '../finding.ts';
import { named } from '../words.ts';

/** Such an object looks healthy at any one moment. */
export const rivalWritersAnalyzer: Analyzer = {
  analyze: (object, context) =>
    captioned(
      'keeps changing',
      resultOf(rivalWriters(object, context), object, `${named(object)} keeps being changed back and forth.`),
    ),
};
