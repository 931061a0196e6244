export const ROUTE_IDS = ['applications', 'inside'] as const;
export type RouteId = (typeof ROUTE_IDS)[number];
