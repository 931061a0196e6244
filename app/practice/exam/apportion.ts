export const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);

/** How strongly a weight that already has this share claims one more. */
export const claimOf = (weight: number, share: number): number => weight / (2 * share + 1);

/** Splits a whole number in proportion to weights (the Sainte-Laguë method). No share exceeds its limit. */
export function apportion(total: number, weights: readonly number[], limits: readonly number[] = []): number[] {
  const shares = weights.map(() => 0);
  for (let given = 0; given < total; given++) {
    const claims = shares.map((share, index) => (share === limits[index] ? 0 : claimOf(weights[index]!, share)));
    const strongest = Math.max(0, ...claims);
    if (strongest === 0) break;
    shares[claims.indexOf(strongest)]!++;
  }
  return shares;
}
