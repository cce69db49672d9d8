-- What a user does with `headway server` in Neovim. Scripts/check-editor runs it in an empty folder.

local function step(words, is_done)
  if not vim.wait(60000, is_done, 20) then
    error(words .. ": it did not happen. The diagnostics are " .. vim.inspect(vim.diagnostic.get()))
  end
  io.stdout:write("ok    " .. words .. "\n")
end

local function finding(buffer, code)
  return vim.iter(vim.diagnostic.get(buffer)):find(function(found)
    return found.code == code
  end)
end

local function open(file)
  vim.cmd.edit(file)
  local buffer = vim.api.nvim_get_current_buf()
  step("the server attaches to " .. file, function()
    return #vim.lsp.get_clients({ bufnr = buffer }) == 1
  end)
  return buffer
end

local function text()
  return table.concat(vim.fn.getline(1, "$"), "\n")
end

vim.fn.writefile({}, "headway.toml")
vim.fn.writefile({ "def charge(order):", "    gateway.charge(order, idempotency_key=order.id)" }, "pay.py")
vim.fn.writefile({
  "channels:",
  "  orders: {kind: queue, dlq: true, redrive: support}",
  "nodes:",
  "  web: {kind: client, do: [{send: orders}]}",
  "  pay:",
  "    trigger: orders",
  "    do:",
  '      - {effect: charge, key: order_id, source: "pay.py#charge: gateway.charge("}',
  "expect: {once: [charge]}",
}, "shop.yaml")

local status
vim.lsp.config("headway", {
  on_exit = function(code, signal)
    status = { code, signal }
  end,
})

local design = open("shop.yaml")
local client = vim.lsp.get_clients()[1]
step("a citation without a lock is marked", function()
  return finding(design, "HW803")
end)
assert(vim.system({ "headway", "lint", "shop.yaml", "--confirm" }):wait().code == 0)
step("a lock from the terminal clears it", function()
  return #vim.diagnostic.get() == 0
end)

local code = open("pay.py")
vim.cmd("%s/, idempotency_key=order.id//")
step("an unsaved edit of the code is marked there", function()
  return finding(code, "HW802")
end)
vim.cmd("edit!")
step("and cleared with the edit", function()
  return #vim.diagnostic.get() == 0
end)

vim.cmd.buffer(design)
local typo = '  "é😀": {kind: client, instancez: 2, do: [{compute: x}]}'
vim.fn.append(3, typo)
step("a typo behind an emoji is marked at its byte", function()
  local found = finding(design, "HW012")
  return found and found.lnum == 3 and typo:sub(found.col + 1, found.end_col) == "instancez"
end)
vim.cmd("4delete")

vim.cmd("%s/key: order_id, //")
vim.cmd("silent write")
step("saving brings a failure with its story, also in the code", function()
  local found = finding(design, "HW202")
  return found and #(found.user_data.lsp.relatedInformation or {}) >= 3 and finding(code, "HW202")
end)
step("the check ends", function()
  return vim.lsp.status():find("FAIL")
end)

vim.api.nvim_win_set_cursor(0, { finding(design, "HW202").lnum + 1, 0 })
vim.lsp.buf.code_action({
  apply = true,
  filter = function(action)
    return action.isPreferred
  end,
})
step("the remedy is applied, and the finding goes", function()
  return text():find("key: ") and #vim.diagnostic.get() == 0
end)
vim.cmd("silent write")
assert(vim.system({ "headway", "check", "shop.yaml" }):wait().code == 0, "the edited design fails its check")

client:stop()
step("the server exits with 0", function()
  return vim.deep_equal(status, { 0, 0 })
end)
