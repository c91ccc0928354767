import type { ComputerNode, WindowsComponent } from './world.ts';

/** The Windows components that Exchange Setup requires, in the order in which it lists them (E-33). */
export const exchangePrerequisiteComponents = [
  'dotNet',
  'aspNet',
  'www',
  'smtp',
  'nntp',
] as const satisfies readonly WindowsComponent[];

/** Each component's dependencies, which the wizard selects automatically. */
const dependencies: Readonly<Partial<Record<WindowsComponent, readonly WindowsComponent[]>>> = {
  aspNet: ['dotNet', 'www'],
};

/** Returns the selected components and their dependencies, in `exchangePrerequisiteComponents` order. */
export function withComponentDependencies(chosen: readonly WindowsComponent[]): readonly WindowsComponent[] {
  const required = new Set(chosen.flatMap((component) => [component, ...(dependencies[component] ?? [])]));
  return exchangePrerequisiteComponents.filter((component) => required.has(component));
}

/** Returns the selected components and dependencies that are not installed yet. */
export function componentsToInstall(
  node: ComputerNode,
  chosen: readonly WindowsComponent[],
): readonly WindowsComponent[] {
  return withComponentDependencies(chosen).filter((component) => !node.windowsComponents.includes(component));
}

/** Returns the Windows components that Exchange Setup requires but the computer lacks (E-33). */
export function missingExchangePrerequisites(node: ComputerNode): readonly WindowsComponent[] {
  return componentsToInstall(node, exchangePrerequisiteComponents);
}

/** Whether any Internet Information Services (IIS) service is installed, so that its process runs. */
export function isIisInstalled({ windowsComponents: installed }: ComputerNode): boolean {
  return installed.some((component) => component === 'www' || component === 'smtp' || component === 'nntp');
}
