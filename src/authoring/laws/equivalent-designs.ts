import type { Design, DesignScores } from '#domain';
import type { CompiledLevel } from '#levels';
import { evaluateDesign, sumYearlyMinutes } from '#session';

const MAX_NAME_LENGTH = 15;

/** Swaps the names of the purchased devices of each model. A single device gets a new name. */
function swapDeviceNames(design: Design): Design {
  const rename = (name: string): string => {
    const model = design.devices.find((device) => device.name === name)?.model;
    const names = design.devices.flatMap((device) => (device.model === model ? device.name : []));
    return names.length === 1
      ? `X${name}`.slice(0, MAX_NAME_LENGTH)
      : (names.toReversed()[names.indexOf(name)] ?? name);
  };
  const renamePort = (port: string) => port.replace(/^[^/]+/, rename);
  const { devices, cards, cables, sheet } = design;
  return {
    devices: devices.map((device) => ({ ...device, name: rename(device.name) })),
    cards: cards.map((card) => ({ ...card, device: rename(card.device) })),
    cables: cables.map((cable) => ({ ...cable, from: renamePort(cable.from), to: renamePort(cable.to) })),
    sheet: {
      ...sheet,
      array: sheet.array && rename(sheet.array),
      mirror: sheet.mirror && rename(sheet.mirror),
      virtualServers: sheet.virtualServers.map(({ activeNode, standbyNodes }) => ({
        activeNode: rename(activeNode),
        standbyNodes: standbyNodes.map(rename),
      })),
    },
  };
}

/** The ways to write down the same design differently. */
const equivalentDesigns: Readonly<Record<string, (design: Design) => Design>> = {
  reverseRows: ({ sheet, ...design }) => ({
    ...design,
    sheet: { ...sheet, virtualServers: sheet.virtualServers.toReversed() },
  }),
  reverseDevices: (design) => ({ ...design, devices: design.devices.toReversed() }),
  reverseCables: (design) => ({
    ...design,
    cables: design.cables.map((cable) => ({ ...cable, from: cable.to, to: cable.from })).toReversed(),
  }),
  swapDeviceNames,
};

/** The scores of a design and of an equivalent one. */
export interface EquivalenceCheck {
  readonly variation: string;
  readonly isObeyed: boolean;
  readonly original: DesignScores;
  readonly varied: DesignScores;
}

/** Sums of floating-point numbers differ by this much when their terms are reordered. */
const TOLERANCE_MINUTES = 1e-9;

/** Returns the scores before rounding, which would hide a difference that another design could expose. */
function getExactScores(level: CompiledLevel, design: Design): DesignScores {
  const { scores, trials } = evaluateDesign(level, design);
  return { ...scores, downtimeMinutes: scores.downtimeMinutes && sumYearlyMinutes(trials) };
}

/**
 * Checks law 12: renaming or reordering equivalent things never changes a score. A design with console changes
 * is skipped, because they refer to rows and devices by name.
 */
export function* checkEquivalentDesigns(level: CompiledLevel, design: Design): Generator<EquivalenceCheck> {
  if (design.sheet.consoleChanges.length > 0) return;
  const original = getExactScores(level, design);
  for (const [variation, vary] of Object.entries(equivalentDesigns)) {
    const varied = getExactScores(level, vary(design));
    const difference = Math.abs((varied.downtimeMinutes ?? -1) - (original.downtimeMinutes ?? -1));
    const isObeyed = varied.cost === original.cost && difference < TOLERANCE_MINUTES;
    yield { variation, isObeyed, original, varied };
  }
}
