/** The routes of the Gateway API. All of them name their Gateways and Services in the same fields. */
export const ROUTE_KINDS: readonly string[] = ['HTTPRoute', 'GRPCRoute', 'TLSRoute', 'TCPRoute', 'UDPRoute'];
