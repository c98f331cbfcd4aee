"""Build an e-mail with attachments."""

from email.message import EmailMessage


def mail(body: str = "Please find the papers attached.", **files: bytes) -> EmailMessage:
    message = EmailMessage()
    message["From"], message["To"], message["Subject"] = "clerk@x.example", "members@x.example", "Papers"
    message.set_content(body)
    for name, data in files.items():
        message.add_attachment(data, "application", "octet-stream", filename=name)
    return message
