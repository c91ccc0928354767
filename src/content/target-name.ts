import type { FaultTarget } from '#domain';

/** Returns the display name of a fault target, or null if it has none. `portName` formats port IDs. */
export function faultTargetName(target: FaultTarget, portName: (id: string) => string): string | null {
  switch (target.kind) {
    case 'ownerOfEvs':
    case 'cluster':
      return null;
    case 'ownerOfGroup':
      return target.group;
    case 'node':
      return target.node;
    case 'port':
      return portName(target.port);
    case 'device':
      return target.device;
    case 'part':
      return portName(target.part);
    case 'site':
      return target.site;
    case 'disk':
      return `${target.letter}:`;
    case 'resource':
      return target.resource;
    case 'network':
      return target.network;
    case 'evs':
      return [target.evs, target.store ?? target.storageGroup].filter(Boolean).join(', ');
  }
}
