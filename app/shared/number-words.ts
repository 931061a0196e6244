// Numbers and units of time, as people write them.

export const NUMBER_WORDS =
  'zero one two three four five six seven eight nine ten eleven twelve thirteen fourteen fifteen sixteen seventeen eighteen nineteen twenty'.split(
    ' ',
  );
const TENS = 'twenty thirty forty fifty sixty seventy eighty ninety'.split(' ');
const SECONDS: readonly (readonly [RegExp, number])[] = [
  [/^(ms|milliseconds?)$/, 0.001],
  [/^(s|secs?|seconds?)$/, 1],
  [/^(m|mins?|minutes?)$/, 60],
  [/^(h|hrs?|hours?)$/, 3_600],
  [/^(d|days?)$/, 86_400],
];

export function withDigits(text: string): string {
  return text.toLowerCase().replaceAll(/[a-z]+(-[a-z]+)?/g, (word) => {
    const [tens = '', ones = 'zero'] = word.split('-');
    if (TENS.includes(tens) && NUMBER_WORDS.includes(ones))
      return String(20 + TENS.indexOf(tens) * 10 + NUMBER_WORDS.indexOf(ones));
    return NUMBER_WORDS.includes(word) ? String(NUMBER_WORDS.indexOf(word)) : word;
  });
}

export const secondsPer = (unit: string): number | undefined => SECONDS.find(([names]) => names.test(unit))?.[1];
