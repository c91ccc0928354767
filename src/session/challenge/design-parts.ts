import type { ChallengeRules, Design, DeviceSetup, WorldSetup } from '#domain';
import { invariant } from '#kernel';
import { type CompiledLevel, createDeviceSetup, type DeviceModelName, findDeviceModel } from '#levels';

export function getChallengeRules({ setup }: Pick<CompiledLevel, 'setup'>): ChallengeRules {
  invariant(setup.challenge !== undefined, `${setup.levelId} is not a design challenge`);
  return setup.challenge;
}

/** The customer's devices and the purchased ones, by role. */
export interface DesignParts {
  readonly all: readonly DeviceSetup[];
  readonly nodes: readonly string[];
  readonly frontEnds: readonly string[];
  readonly controllers: readonly string[];
  readonly arrays: readonly string[];
}

export function listDesignParts(setup: WorldSetup, design: Design): DesignParts {
  const purchased = design.devices.map((device) => {
    const { ratingWatts } = setup.shelf?.devices.find(({ model }) => model === device.model) ?? {};
    return {
      ...createDeviceSetup({ ...device, model: device.model as DeviceModelName, on: false }),
      ...(ratingWatts !== undefined && { ratingWatts }),
    };
  });
  const all = [...setup.devices, ...purchased];
  const namesOf = (kind: DeviceSetup['deviceKind'], isFrontEnd = false) =>
    all.flatMap(({ name, model, deviceKind }) =>
      deviceKind === kind && (findDeviceModel(model)?.isFrontEnd === true) === isFrontEnd ? name : [],
    );
  return {
    all,
    nodes: namesOf('server'),
    frontEnds: namesOf('server', true),
    controllers: namesOf('domainController'),
    arrays: namesOf('storageArray'),
  };
}

/** Lists the nodes that the sheet names as an owner of a virtual server. */
export const listExchangeNodes = ({ sheet }: Design): readonly string[] => [
  ...new Set(sheet.virtualServers.flatMap(({ activeNode, standbyNodes }) => [activeNode, ...standbyNodes])),
];

/** Whether a cable connects racks at different sites. */
export function isSiteLink(
  { sites = {} }: WorldSetup,
  { all }: DesignParts,
  cable: { readonly from: string; readonly to: string },
): boolean {
  const findSite = (port: string) => {
    const rack = all.find(({ name }) => port.startsWith(`${name}/`))?.rack ?? '';
    return Object.values(sites).find((racks) => racks.includes(rack));
  };
  return findSite(cable.from) !== findSite(cable.to);
}
