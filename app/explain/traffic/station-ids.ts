export const rulesStation = (node: string): string => `rules/${node}`;
export const visitorsStation = (node?: string): string => (node ? `visitors/${node}` : 'visitors');
