import type { Command, CommandType } from '#domain';

/**
 * The fields that tell the commands of one type apart. Only the type counts for any other command, because the
 * console's node and any new names are the trainee's choice.
 */
const identifyingFields: { readonly [T in CommandType]?: readonly string[] } = {
  callTechnician: ['fault'],
  changeComputerObject: ['name', 'action'],
  configureConnection: ['node', 'adapter'],
  controlNlbHost: ['node', 'action'],
  createResource: ['resourceType'],
  dismountStore: ['storageGroup', 'store'],
  fitCard: ['device', 'card'],
  mountStore: ['storageGroup', 'store'],
  moveDataFile: ['path'],
  orderPart: ['kind'],
  restoreStore: ['store'],
  setNetworkProperties: ['role'],
  setServerRole: ['role'],
  setStoreProperties: ['storageGroup', 'store'],
  setUserRight: ['node', 'right'],
};

/** The commands whose `node` is the object that they change, and not merely where the console runs. */
const NODE_COMMANDS =
  /^(\w+Node|\w+Computer|\w+ClusterService|(install|remove)(Windows|Exchange|Update|Certificate)\w*|joinDomain|replaceSystemDisk|setNodeWeight|setService\w+|synchronizeClock|writeRecoveryFloppy)$/;
/** The fields that can name the object of a command, most specific first. */
const OBJECT_FIELDS = ['part', 'port', 'device', 'disk', 'resource', 'group'];

/** Returns the names of the objects that a command changes. A server and its device have the same name. */
function listObjects(command: Command): readonly unknown[] {
  if (command.type === 'connectCable') return [command.from, command.to];
  if (NODE_COMMANDS.test(command.type) && 'node' in command) return [command.node];
  if (command.type.startsWith('create')) return [];
  return OBJECT_FIELDS.flatMap((field) => Reflect.get(command, field) ?? []).slice(0, 1);
}

export const haveSameObject = (a: Command, b: Command): boolean =>
  listObjects(a).some((name) => listObjects(b).includes(name));

/** Whether a trainee's command is the step that was asked for, although its values may differ. */
export function isSameAction(wanted: Command, given: Command): boolean {
  // A short press of the power button also shuts a server down.
  if (wanted.type === 'shutDownComputer' && given.type === 'pressPowerButton')
    return haveSameObject(wanted, given);
  if (wanted.type !== given.type) return false;
  const fields = identifyingFields[wanted.type];
  return fields === undefined
    ? listObjects(wanted).length === 0 || haveSameObject(wanted, given)
    : fields.every((field) => Reflect.get(wanted, field) === Reflect.get(given, field));
}

/** Whether a command has every value of the one that was asked for. A console can add more. */
export function hasSameValues(wanted: unknown, given: unknown): boolean {
  if (typeof wanted !== 'object' || wanted === null || typeof given !== 'object' || given === null)
    return wanted === given;
  if (Array.isArray(wanted) && wanted.length !== Reflect.get(given, 'length')) return false;
  return Object.entries(wanted).every(([key, value]) => hasSameValues(value, Reflect.get(given, key)));
}
