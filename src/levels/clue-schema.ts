import { z } from 'zod';
import { type Clue, type WeaknessId, weaknessIds } from '#domain';
import { consoleIds } from './console-ids.ts';

export const weaknessIdSchema = z.enum(weaknessIds as readonly [WeaknessId, ...WeaknessId[]]);

const name = z.string().min(1).max(64);
const computer = name.describe("A computer name, or {hit} for the target of the cause's fault.");
const outputValue = z.string().min(1).max(64).optional();

const namedClue = <Kind extends string>(kind: Kind, description: string) =>
  z.strictObject({ kind: z.literal(kind), name }).describe(description);

/** The schema for one of a cause's `clues`. */
export const clueSchema = z.discriminatedUnion('kind', [
  z
    .strictObject({ kind: z.literal('event'), id: z.int().min(0), computer: computer.optional() })
    .describe("An entry in Event Viewer. If you omit `computer`, any computer's log counts."),
  z
    .strictObject({ kind: z.literal('clusterLog'), entry: name, computer: computer.optional() })
    .describe(
      'A line in cluster.log. `entry` is a key under `line` in the source file `src/i18n/locales/en/cluster-log.json`.',
    ),
  z
    .strictObject({
      kind: z.literal('command'),
      computer,
      line: z.string().min(1).max(200),
      input: z.string().min(1).max(200).optional(),
      shows: outputValue,
      lacks: outputValue,
    })
    .describe(
      'A command whose output `shows` or `lacks` a name or number. With neither key, the command must fail. `input` is a line to type into an interactive program.',
    ),
  z
    .strictObject({ kind: z.literal('node'), name, state: z.enum(['Down', 'Paused']) })
    .describe("A node's state in Cluster Administrator."),
  z
    .strictObject({
      kind: z.literal('resource'),
      name,
      state: z.enum(['Offline', 'Failed', 'Online Pending']),
    })
    .describe("A resource's state in Cluster Administrator."),
  namedClue('possibleOwners', 'A resource whose possible owners do not include every node.'),
  namedClue('networkRole', 'A network whose role excludes heartbeats.'),
  z
    .strictObject({
      kind: z.literal('weakness'),
      weakness: weaknessIdSchema,
      name,
      console: z.enum(consoleIds),
    })
    .describe('An object that has this weakness, and the console that shows the setting behind it.'),
  namedClue('store', 'A virtual server with a dismounted mailbox store.'),
  namedClue('sslRequired', 'A virtual server whose HTTP virtual server requires SSL.'),
  namedClue('hostHeader', 'A virtual server without a host header for the name that browsers use.'),
  namedClue('routerArp', "An NLB cluster without a valid entry in the router's ARP table."),
  namedClue('switchFlooding', 'An NLB cluster whose traffic the switch floods to the other servers.'),
  namedClue('nlbHost', 'A stopped NLB host.'),
  namedClue('emptyPort', 'A port without a cable.'),
  namedClue('linkLight', 'A connected port whose link light is off.'),
  namedClue('powerLight', 'A device that is not running.'),
  namedClue('sharedFeed', 'A device whose power cables all lead to the same power source.'),
  z
    .strictObject({ kind: z.literal('powerCord'), name, source: name })
    .describe('A device with a power cable that leads to the feed, PDU or UPS `source`.'),
  namedClue('amberLed', 'A part whose LED is amber.'),
  namedClue('flashingLed', 'A drive whose LED flashes amber.'),
  namedClue('trippedBreaker', 'A PDU whose breaker has tripped.'),
  namedClue('systemDisk', 'A server whose system disk shows a fault LED.'),
  namedClue('screen', 'A computer whose screen shows that Windows has stopped responding.'),
  z.strictObject({ kind: z.literal('nodeRisk') }).describe('A node risk in the "At risk" indicator.'),
]) satisfies z.ZodType<Clue>;
