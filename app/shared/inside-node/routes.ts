import type { NodeRoute } from '../../contracts/inspection/node-facts.ts';
import type { NodeFocus } from './words.ts';

const bitsOf = ({ to }: NodeRoute): number => Number(to.split('/')[1] ?? 32);
const numberOf = (address: string): number => address.split('.').reduce((sum, part) => sum * 256 + parseInt(part), 0);

/** Where the most specific of a node's Pod routes sends an IPv4 address. Empty if none of them covers it. */
export function routeTo(address: string, routes: readonly NodeRoute[], names: NodeFocus['names']): string {
  const covers = (route: NodeRoute): boolean => {
    const size = 2 ** (32 - bitsOf(route));
    return Math.floor(numberOf(address) / size) === Math.floor(numberOf(route.to) / size);
  };
  const [route] = routes.filter(covers).sort((a, b) => bitsOf(b) - bitsOf(a));
  if (!route) return '';
  return route.via ? `route via ${names[route.via] ?? route.via}` : 'route on this node';
}
