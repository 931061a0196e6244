import { GUARDED_COMMANDS, GUARDED_VARIABLES, RESET_NOTICE, SCRIPT_HEADER } from './guarded.ts';
import { POWERSHELL_PLAIN_NAME_FUNCTION } from './plain-name.ts';
import { POWERSHELL_QUOTES } from './powershell-quotes.ts';

const list = (names: readonly string[]): string => names.map((name) => `'${name}'`).join(', ');

/** Runs after the user's profile. Uses only syntax that Windows PowerShell 5.1 has too. */
export const POWERSHELL_STARTUP = String.raw`${SCRIPT_HEADER}
${POWERSHELL_QUOTES}
${POWERSHELL_PLAIN_NAME_FUNCTION}
$global:OrreryState = @{ Typed = ''; UserPrompt = $null; Variables = ${list(GUARDED_VARIABLES)} }

function global:Format-OrreryMark([string]$Mark, [string]$Text) {
  $escaped = [regex]::Replace($Text, '[\x00-\x1f\\;]', { param($found) '\x{0:x2}' -f [int][char]$found.Value })
  "$([char]27)]633;$Mark$escaped;$env:ORRERY_NONCE$([char]7)"
}

function global:Copy-OrreryVariable([string]$From, [string]$To) {
  $value = [Environment]::GetEnvironmentVariable($From)
  if ($value) { Set-Item "Env:$To" $value } elseif (Test-Path "Env:$To") { Remove-Item "Env:$To" }
}

function global:Restore-OrreryCluster {
  foreach ($name in $OrreryState.Variables) { Copy-OrreryVariable "ORRERY_KEEP_$name" $name }
  $first = $env:ORRERY_PATH + [IO.Path]::PathSeparator
  if (-not $env:PATH.StartsWith($first)) { $env:PATH = $first + $env:PATH.Replace($first, '') }
  foreach ($name in ${list(GUARDED_COMMANDS)}) {
    foreach ($item in "Alias:$name", "Function:$name") {
      if (Test-Path $item) { Remove-Item $item -Force -ErrorAction Ignore }
    }
  }
  Set-Alias k kubectl -Scope Global -Force -ErrorAction Ignore
}

function global:Test-OrreryAssignment([string]$Name) {
  $OrreryState.Typed -match ('env:{0}\s*\+?=|(Set|Remove)-Item\s.*env:\\?{0}\b' -f $Name)
}

function global:Complete-OrreryCommand([bool]$Succeeded) {
  if (-not $OrreryState.Typed) { return }
  $native = Get-Variable LASTEXITCODE -Scope Global -ValueOnly -ErrorAction Ignore
  $code = if ($Succeeded) { 0 } elseif ($native) { $native } else { 1 }
  [Console]::Write((Format-OrreryMark "D;$code"))
  foreach ($name in $OrreryState.Variables) {
    if (Test-OrreryAssignment $name) { Copy-OrreryVariable $name "ORRERY_KEEP_$name" }
  }
  if (-not $env:ORRERY_KEEP_KUBECONFIG) { $env:ORRERY_KEEP_KUBECONFIG = $env:ORRERY_LAB_KUBECONFIG }
  if ($env:KUBECONFIG -and $env:KUBECONFIG -ne $env:ORRERY_KEEP_KUBECONFIG) { Write-Host '${RESET_NOTICE}' }
  $OrreryState.Typed = ''
}

function global:Install-OrreryPrompt {
  if ("$function:prompt".Contains('Complete-OrreryCommand')) { return }
  $OrreryState.UserPrompt = $function:prompt
  function global:prompt {
    Complete-OrreryCommand $?
    $label = $env:ORRERY_CLUSTER
    $chosen = ''
    if ($env:ORRERY_KEEP_KUBECONFIG -ne $env:ORRERY_LAB_KUBECONFIG) {
      $chosen = $env:ORRERY_KEEP_KUBECONFIG
      $label = 'kubeconfig:' + ($chosen -replace '.*[\\/]')
    }
    [Console]::Write((Format-OrreryMark 'P;Cwd=' $PWD.ProviderPath) + (Format-OrreryMark 'P;Kubeconfig=' $chosen))
    [Console]::Write((Format-OrreryMark 'A'))
    $text = Format-OrreryPlainName "$(& $OrreryState.UserPrompt)"
    Restore-OrreryCluster
    if ($label) { "$([char]27)[1;33m$label$([char]27)[0m $text" } else { "$text" }
  }
}

if (Get-Module PSReadLine) {
  $OrreryState.ReadLine = $function:PSConsoleHostReadLine
  Set-PSReadLineOption -HistorySavePath "$env:ORRERY_HISTORY.powershell"
  Set-PSReadLineKeyHandler -Chord F12 -Function RevertLine
} else {
  # PowerShell starts without PSReadLine when a screen reader runs.
  $OrreryState.ReadLine = { $Host.UI.ReadLine() }
  [Console]::Write((Format-OrreryMark 'P;PlainInput=1'))
}

function global:PSConsoleHostReadLine {
  # The last command may have replaced the prompt function, as reloading a profile does.
  Complete-OrreryCommand $true
  Install-OrreryPrompt
  [Console]::Write((Format-OrreryMark 'B'))
  $line = & $OrreryState.ReadLine
  Restore-OrreryCluster
  $OrreryState.Typed = "$line".Trim()
  if ($OrreryState.Typed) { [Console]::Write((Format-OrreryMark 'E;' $line) + (Format-OrreryMark 'C')) }
  if ($OrreryState.Typed) { Protect-OrreryQuotes $line } else { $line }
}

Register-ArgumentCompleter -Native -CommandName lab -ScriptBlock {
  param($word, $command)
  lab __complete $(if ($word) { "$command" } else { "$command " })
}

Set-Location -LiteralPath $env:ORRERY_START_FOLDER
if ($env:KUBE_EDITOR -ne $env:ORRERY_KEEP_KUBE_EDITOR) { $env:ORRERY_STARTUP_KUBE_EDITOR = $env:KUBE_EDITOR }
$env:ORRERY_STARTUP_EDITOR = $env:EDITOR
$env:ORRERY_STARTING = $null
if ($PSVersionTable.PSVersion.Major -ge 7) { $ExecutionContext.InvokeCommand.LocationChangedAction = $null }
Restore-OrreryCluster
Install-OrreryPrompt
$OrreryState.Completion = kubectl completion powershell | Out-String
if ($OrreryState.Completion) { Invoke-Expression $OrreryState.Completion.Replace("-CommandName 'kubectl'", "-CommandName 'kubectl', 'k'") }
`;
