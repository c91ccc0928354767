import type { CmdletCall, CmdletSpec } from '../cmdlet-spec.ts';
import { formatValues, type Layout, toLines } from '../formatting.ts';
import type { Task } from '../runtime/runtime.ts';
import { selectProperties } from '../selection.ts';
import { joinTexts } from '../values/convert.ts';
import { isKind, toList, type Value } from '../values/values.ts';
import { propertyParameter, takesAnyInput } from './filter-cmdlets.ts';

function* format(call: CmdletCall, layout: Layout, selectors = call.values.Property): Task {
  const { context, input, at } = call;
  const objects: Value[] = [];
  for (const object of input?.flat() ?? []) {
    const isSelected =
      selectors !== undefined &&
      (isKind(object, 'object') || (call.values.Property !== undefined && typeof object === 'object'));
    objects.push(isSelected ? yield* selectProperties(context, toList(selectors), object) : object);
  }
  const width = { ...at, columns: context.isDisplayed ? at.columns : undefined };
  if (objects.length > 0)
    yield* context.out({ kind: 'text', output: formatValues({ ...call, at: width }, objects, layout) });
}

export const formatCmdlets: readonly CmdletSpec[] = [
  {
    ...takesAnyInput,
    name: 'Format-Table',
    aliases: ['ft'],
    parameters: [
      propertyParameter,
      ...(['AutoSize', 'Wrap', 'HideTableHeaders'] as const).map((name) => ({
        name,
        type: 'switch' as const,
      })),
    ],
    omittedParameters: ['GroupBy', 'Force'],
    examples: ['Get-ClusterNode | Format-Table Name, *Weight'],
    run: (call) => format(call, call.args.HideTableHeaders ? 'headless' : 'table'),
  },
  {
    ...takesAnyInput,
    name: 'Format-List',
    aliases: ['fl'],
    parameters: [propertyParameter, { name: 'Force', type: 'switch' }],
    omittedParameters: ['GroupBy'],
    examples: ['Get-Cluster | Format-List Quarantine*'],
    run: (call) => format(call, 'list', call.values.Property ?? '*'),
  },
  {
    ...takesAnyInput,
    name: 'Out-String',
    parameters: [{ name: 'Stream', type: 'switch' }],
    omittedParameters: ['Width'],
    examples: ['Get-ClusterNode | Out-String -Stream | Select-String Up'],
    read(call) {
      const lines = toLines(call, call.input ?? []);
      return { objects: call.args.Stream ? lines : [joinTexts([...lines, ''], '\r\n')] };
    },
  },
  {
    ...takesAnyInput,
    name: 'Out-Host',
    aliases: ['oh'],
    parameters: [],
    examples: ['Get-ClusterNode | Out-Host'],
    stream: ({ context: { runtime } }) => ({
      process(value) {
        runtime.display(value);
        return [];
      },
    }),
  },
  {
    ...takesAnyInput,
    name: 'Out-Null',
    parameters: [],
    examples: ['Move-ClusterGroup FS1 | Out-Null'],
    stream: () => ({ process: () => [] }),
  },
];
